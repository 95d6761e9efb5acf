import { isBetweenServers, sidesText } from './network-words'
import { count, peerName } from './words'
import { entries } from '../lib/persistent-map'
import type { ServerId } from '../raft/index'
import { normalDisk, type DiskSetting } from '../server/disk-fault'
import { defaultLinkRule, faultsOf, endsOf, type LinkRule, type LinkRules } from '../server/links'
import type { Peer } from '../server/messages'
import { partitionOf } from '../world/partition'
import type { Request } from '../world/request'
import type { ServerSlot, World } from '../world/world'

/** Something that is wrong with the cluster until the user ends it. */
export interface ActiveFault {
  readonly label: string
  /** What it breaks; null if it has no one place. */
  readonly place: FaultPlace | null
  /** What ending it is called. */
  readonly verb: string
  /** The requests that end it, and no other fault. */
  readonly requests: readonly Request[]
}

/** A fault of a server has a `label` that is enough beside that server. */
type FaultPlace =
  | { readonly type: 'partition' }
  | { readonly type: 'server'; readonly server: ServerId; readonly label: string }
  | { readonly type: 'link'; readonly from: Peer; readonly to: Peer }

/** Every fault of a world. */
export function activeFaults(world: World): readonly ActiveFault[] {
  return [
    ...cutFaults(world),
    ...ruleFaults(world.links),
    ...dropFaults(world.links),
    ...Object.values(world.servers).flatMap(serverFaults),
    ...heldFaults(world),
  ]
}

/** The requests that end all faults of links: cuts, loss, copies and delay. Empty if there is none. */
export function healAll({ links }: World): readonly Request[] {
  const general = [...generalFaults(links), ...dropFaults(links)].flatMap(
    ({ requests }) => requests,
  )
  const hasOwnFault = Object.values(links.single).some(isFaulty)
  if (links.cuts.length === 0 && general.length === 0 && !hasOwnFault) return []
  return [
    ...(links.cuts.length === 0 ? [] : [healCuts]),
    ...general,
    ...Object.keys(links.single).map(resetLink),
  ]
}

/** The faults of a rule in words: `50 % dropped`. A delay is a fault if it can be longer than usual. */
export function ruleWords(rule: LinkRule): readonly string[] {
  const { delayMinMs: min, delayMaxMs: max } = rule
  const shares = faultsOf(rule).filter(({ percent }) => percent > 0)
  const delay = isSlow(rule) ? [`${min === max ? max : `${min}–${max}`} ms delay`] : []
  return [...shares.map(({ word, percent }) => `${percent} % ${word}`), ...delay]
}

/** `disk full`, `disk +200 ms`, or both; null for a disk that works. */
function diskWords({ delayMs, isFull }: DiskSetting): string | null {
  const words = [isFull && 'full', delayMs > 0 && `+${delayMs} ms`].filter(Boolean)
  return words.length === 0 ? null : `disk ${words.join(', ')}`
}

const healCuts: Request = { type: 'heal', from: null, to: null }
/** More cut links than these are one fault. */
const maxNamedCuts = 4

function cutFaults(world: World): readonly ActiveFault[] {
  const { cuts } = world.links
  const heal = (label: string, place: FaultPlace | null, keys: readonly string[]) =>
    fault(
      label,
      place,
      'Heal',
      ...(keys.length === cuts.length
        ? [healCuts]
        : keys.map((key): Request => ({ type: 'heal', ...endsOf(key) }))),
    )
  const sides = partitionOf(world)
  const others = sides.length === 0 ? cuts : cuts.filter((key) => !isBetweenServers(key))
  const links = byLink(others, () => true)
  return [
    ...(sides.length === 0
      ? []
      : [
          heal(
            `partition ${sidesText(sides)}`,
            { type: 'partition' },
            cuts.filter(isBetweenServers),
          ),
        ]),
    ...(links.length > maxNamedCuts
      ? [heal(`${links.length} links cut`, null, others)]
      : links.map(({ name, keys }) => heal(`${name} cut`, linkPlace(keys[0]), keys))),
  ]
}

function ruleFaults(links: LinkRules): readonly ActiveFault[] {
  const wordsOf = (key: string) => ruleWords(links.single[key] ?? defaultLinkRule).join(', ')
  const faulty = Object.keys(links.single).filter((key) => wordsOf(key) !== '')
  const own = byLink(faulty, (there, back) => wordsOf(there) === wordsOf(back)).map(
    ({ name, keys }) =>
      fault(`${name}: ${wordsOf(keys[0])}`, linkPlace(keys[0]), 'Heal', ...keys.map(resetLink)),
  )
  return [...generalFaults(links), ...own]
}

function generalFaults(links: LinkRules): readonly ActiveFault[] {
  const names = { servers: 'between servers', clients: 'to clients' }
  return (['servers', 'clients'] as const)
    .filter((type) => isFaulty(links[type]))
    .map((type) => {
      const rule = links[type]
      // A network that was made faster stays so.
      const healed = isSlow(rule) ? null : { ...rule, lossPercent: 0, duplicatePercent: 0 }
      const label = `${ruleWords(rule).join(', ')} ${names[type]}`
      return fault(label, null, 'Heal', { type: 'link', which: { type }, rule: healed })
    })
}

function dropFaults({ dropsNext = [] }: LinkRules): readonly ActiveFault[] {
  const label = 'loses next message'
  return dropsNext.map((server) =>
    fault(`${server} ${label}`, { type: 'server', server, label }, 'Cancel', {
      type: 'dropNext',
      server,
      isOn: false,
    }),
  )
}

function serverFaults(slot: ServerSlot): readonly ActiveFault[] {
  const { id: server, status, clock } = slot
  const own = (label: string, verb: string, request: Request) =>
    fault(`${server} ${label}`, { type: 'server', server, label }, verb, request)
  if (status === 'down' || status === 'refused') {
    const label = status === 'down' ? 'crashed' : 'can’t start'
    return [own(label, 'Restart', { type: 'restart', server })]
  }
  const disk = diskWords(slot.diskSetting ?? normalDisk)
  const rate = clock.ratePerMille / 1000
  return [
    status === 'frozen' && own('frozen', 'Thaw', { type: 'thaw', server }),
    rate !== 1 && own(`clock ${rate}×`, 'Reset', { type: 'skewClock', server, rate: 1 }),
    disk !== null && own(disk, 'Reset', { type: 'disk', server, delayMs: 0, isFull: false }),
  ].filter((found) => found !== false)
}

function heldFaults(world: World): readonly ActiveFault[] {
  const releases: Request[] = []
  for (const [, { id, isHeld }] of entries(world.inFlight))
    if (isHeld) releases.push({ type: 'release', message: id })
  return [
    releases.length > 0 &&
      fault(`${count(releases.length, 'message')} held`, null, 'Release', ...releases),
    world.disk === 'hand' &&
      fault('disk writes held', null, 'Release', { type: 'setDisk', disk: 'auto' }),
  ].filter((found) => found !== false)
}

interface NamedLink {
  readonly name: string
  readonly keys: readonly [string, ...string[]]
}

/** Joins the two directions of a link to `S2–S5` if they are alike. A single direction is `S2 → S5`. */
function byLink(
  keys: readonly string[],
  areAlike: (there: string, back: string) => boolean,
): readonly NamedLink[] {
  return keys.flatMap((key): NamedLink[] => {
    const { from, to } = endsOf(key)
    const back = `${to}>${from}`
    if (!keys.includes(back) || !areAlike(key, back))
      return [{ name: `${peerName(from)} → ${peerName(to)}`, keys: [key] }]
    return from < to ? [{ name: `${peerName(from)}–${peerName(to)}`, keys: [key, back] }] : []
  })
}

function linkPlace(key: string): FaultPlace {
  return { type: 'link', ...endsOf(key) }
}

function resetLink(key: string): Request {
  return { type: 'link', which: { type: 'one', ...endsOf(key) }, rule: null }
}

function isSlow({ delayMaxMs }: LinkRule): boolean {
  return delayMaxMs > defaultLinkRule.delayMaxMs
}

function isFaulty(rule: LinkRule): boolean {
  return ruleWords(rule).length > 0
}

function fault(
  label: string,
  place: FaultPlace | null,
  verb: string,
  ...requests: readonly Request[]
): ActiveFault {
  return { label, place, verb, requests }
}
