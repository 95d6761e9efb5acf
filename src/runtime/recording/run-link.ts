import { formatLink, linkQuery, withoutFinalSigns } from '../../route'
import { parseJson } from '../../core/lib/json'
import { hashText, worldHash } from '../../core/world/hash'
import type { Recorded } from '../../core/world/replay'
import type { World } from '../../core/world/world'
import type { SetBreakpoint } from './breakpoint'
import { breakpointCode, decoded, parseBreakpointCode } from './breakpoint-code'
import { lastEventOf, type Ending, type ReadRun } from './run-codec'
import {
  readName,
  lastOf,
  firstEventOf,
  refused,
  type SharedRun,
  type Opened,
  type Selection,
} from './shared-run'
import { lastShown, openingMoment, isWithin, readHash } from './opening-moment'
import { readStage, readBreakpoints, readSelection, readTestSteps } from './view-schema'

/** Mail and chat programs keep links up to this many characters intact. */
export const maxLinkLength = 2000
/** The most bytes to which the data of a link may expand, some hundred times what fits into one. */
export const maxLinkBytes = 1_000_000

/** The parts of a link in the fragment of an address. */
interface RunLink extends Omit<SharedRun, keyof Recorded | 'beside' | 'failure'> {
  readonly version: number
  /** The run's bytes (see `readRun`), compressed (see `runtime/adapters/compress.ts`). */
  readonly data: string
  /** NaN if the link has none. */
  readonly moment: number
  readonly complaints: readonly string[]
}

type LinkView = Omit<SharedRun, 'header' | 'records'>

/** The fragment that opens a run at a moment and view; `data` contains the records. */
export function linkText(data: string, place: LinkView, format: number): string {
  const { name, moment, hash, selection, stage, breakpoints, testSteps } = place
  const fields = [
    `v=${format}`,
    `d=${data}`,
    `at=${moment}`,
    `h=${hashText(hash)}`,
    ...(name === null ? [] : [`name=${escaped(name)}`]),
    ...(selection === null ? [] : [`sel=${escaped(selectionText(selection))}`]),
    ...(stage === 'ring' ? [] : [`view=${stage}`]),
    ...(breakpoints.length === 0 ? [] : [`bp=${escaped(breakpointsText(breakpoints))}`]),
    ...(testSteps === undefined ? [] : [`test=${escaped(JSON.stringify(testSteps))}`]),
  ]
  return formatLink('run', fields.join('&'))
}

/** A link that opens at another world of its run. Any other fragment stays as it is. */
export function linkAt(fragment: string, world: World): string {
  return fragment.replace(/&at=\d+&h=\w+/u, `&at=${world.count}&h=${hashText(worldHash(world))}`)
}

/** Null if the fragment is something else. */
export function parseLink(fragment: string): RunLink | null {
  const query = linkQuery('run', fragment)
  if (query === null) return null
  const fields = new Map<string, string>()
  for (const field of query.split('&')) {
    const equals = field.indexOf('=')
    if (equals > 0) fields.set(field.slice(0, equals), field.slice(equals + 1))
  }
  const complaints: string[] = []
  const wanted = decoded(fields.get('sel') ?? '')
  const selection = wanted === null || wanted === '' ? null : parseSelection(wanted)
  if (wanted !== '' && selection === null)
    complaints.push('What this link selects is damaged, so nothing is selected.')
  const points = decoded(fields.get('bp') ?? '')
  const breakpoints =
    points === null
      ? null
      : (parseBreakpoints(points) ?? parseBreakpoints(withoutFinalSigns(points)))
  if (breakpoints === null)
    complaints.push('The breakpoints of this link are damaged and left out.')
  return {
    version: wholeOf(fields.get('v')),
    data: fields.get('d') ?? '',
    moment: wholeOf(fields.get('at')),
    hash: readHash((fields.get('h') ?? '').slice(0, 8)),
    name: readName(decoded(fields.get('name') ?? '')),
    selection,
    stage: readStage(fields.get('view')),
    breakpoints: breakpoints ?? [],
    ...readTestSteps(parseJson(decoded(fields.get('test') ?? '') ?? '')),
    complaints,
  }
}

/** The run of a link, from the link's fields and the data that was read. */
export function openedLink(link: RunLink, found: ReadRun): Opened {
  if (found.type === 'unreadable') return refused(found.why === 'format' ? newerLink : damagedLink)
  const { recording, ending, besideEnding, lost } = found
  const { header, beside } = recording
  const { selection, stage, breakpoints, name, testSteps } = link
  const last = lastEventOf(recording)
  const extents = { first: firstEventOf(header), last, beside, lost }
  const isThere = isWithin(link.moment, extents.first, lastShown(extents))
  const place = openingMoment(extents, link.moment, link.hash)
  const complaints = [...link.complaints]
  const { build } = header
  if (lost !== null) complaints.unshift('The other branch of this link could not be read.')
  else if (beside !== null && besideEnding !== null)
    complaints.unshift(
      endingText('The other branch of this link', besideEnding, lastOf(beside), build),
    )
  if (ending !== null) complaints.unshift(endingText('This link', ending, last, build))
  else if (besideEnding === null && lost === null && (!isThere || Number.isNaN(link.hash)))
    complaints.unshift('The end of this link is missing, so the view can’t be restored.')
  else if (besideEnding === null && lost === null && found.hasBadChecksum)
    complaints.unshift('This link is damaged: its events may differ from the author’s.')
  const run = { ...recording, ...place, name, selection, stage, breakpoints }
  return { type: 'opened', run: { ...run, ...(testSteps && { testSteps }) }, complaints }
}

export const damagedLink = 'This link is damaged or cut off: nothing of its run can be read.'
export const newerLink =
  'This link was made by another version of the playground; this page cannot read it.'
export const linkTooLong =
  'This link is not opened: what is packed in it would become more than 1 MB.'

function endingText(what: string, ending: Ending, last: number, build: string): string {
  switch (ending) {
    case 'cutOff':
      return `${what} is cut off after event ${last}.`
    case 'damaged':
      return `${what} is damaged after event ${last}.`
    case 'differs':
      return `${what} is damaged, or build ${build || 'unknown'} made it, for which Raft went on differently: it is open up to event ${last}.`
  }
}

/**
 * Escapes a text for a fragment, including the characters that programs would take for the end of a
 * link.
 */
function escaped(text: string): string {
  return encodeURIComponent(text).replaceAll('%2C', ',').replaceAll('%3A', ':')
}

/** The selection as links write it: `S3`, `S1~S2`, `S1:5`, `c:C1.k3f9`, `m:S1.1/8.0+0`, `e:42`. */
export function selectionText(selection: Selection): string {
  switch (selection.type) {
    case 'server':
      return selection.server
    case 'link':
      return `${selection.a}~${selection.b}`
    case 'message':
      return `m:${selection.id}`
    case 'entry':
      return `${selection.server}:${selection.index}`
    case 'client':
      return `c:${selection.client}`
    case 'event':
      return `e:${selection.event}`
  }
}

/** Null if nothing can be selected with this text. */
export function parseSelection(text: string): Selection | null {
  const [, kind, rest] = /^([mce]):(.*)$/s.exec(text) ?? []
  if (kind === 'm') return readSelection({ type: 'message', id: rest })
  if (kind === 'c') return readSelection({ type: 'client', client: rest })
  if (kind === 'e') return readSelection({ type: 'event', event: wholeOf(rest) })
  const link = text.split('~')
  if (link.length === 2) return readSelection({ type: 'link', a: link[0], b: link[1] })
  const [server, index, more] = text.split(':')
  if (more !== undefined) return null
  if (index === undefined) return readSelection({ type: 'server', server })
  return readSelection({ type: 'entry', server, index: wholeOf(index) })
}

/**
 * Breakpoints as links write them: `role,S2,leader;-term,3`, with a `-` before those that are off.
 */
export function breakpointsText(breakpoints: readonly SetBreakpoint[]): string {
  return breakpoints
    .map(({ breakpoint, isOn }) => `${isOn ? '' : '-'}${breakpointCode(breakpoint)}`)
    .join(';')
}

/** Null if the text is invalid. */
export function parseBreakpoints(text: string): readonly SetBreakpoint[] | null {
  if (text === '') return []
  const given = text.split(';').map((one, i) => {
    const isOn = !one.startsWith('-')
    return { id: i + 1, breakpoint: parseBreakpointCode(isOn ? one : one.slice(1)), isOn }
  })
  return readBreakpoints(given)
}

/** NaN if it is not a whole number. No schema accepts that. */
function wholeOf(text: string | null | undefined): number {
  return typeof text === 'string' && /^\d{1,15}$/.test(text) ? Number(text) : NaN
}
