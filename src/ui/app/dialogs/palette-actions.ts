import { serversOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { lessonFiles, type LessonFile } from '../../../course/lesson/course'
import { demos, type Demo } from '../../../playground/demos/demos'
import { boardLink } from '../../../runtime/board/board-link'
import { exampleBoards } from '../../../runtime/board/examples'
import type { SetBreakpoint } from '../../../runtime/recording/breakpoint'
import { navigate } from '../../../playground/store/navigate'
import { scenarioTitle } from '../../../playground/store/scenario-store'
import { demoLink, lessonPage, tracePage, workshopPage, type PageName } from '../../../route'
import { offerOf, type Action, type Offer } from '../../actions/action'
import { actions } from '../../actions/actions'
import { lossPercents } from '../../actions/cluster-actions'
import type { BranchSubject } from '../../actions/debugger-actions'
import { diskFaultKinds } from '../../actions/fault-actions'
import { goes, shows } from '../../actions/page-actions'
import type { ActionState } from '../../actions/subjects'
import { searchWords, type SearchWords } from './search-words'

/** An offer that the palette can show. */
export interface NamedOffer extends Offer {
  readonly searchLabel: string
  /** Other words that find it. */
  readonly words: string
  /** The pages on which it works. From any other page, the search first opens the sandbox. */
  readonly worksOn: readonly PageName[] | 'any'
}

const sandboxPages: readonly PageName[] = ['sandbox', 'debug']
const presentedPages: readonly PageName[] = [...sandboxPages, 'lesson', 'exam']

/**
 * All actions that apply now: first for time and the page, then for each server, each link, the cluster, each branch, each demo, each example board and each lesson.
 * Those on the whole cluster are there even if they don't apply, so that the search can say why.
 */
export function paletteActions(
  state: ActionState,
  breakpoints: readonly SetBreakpoint[],
  branches: readonly BranchSubject[] = [],
): readonly NamedOffer[] {
  const { world, isBusy, isPaused } = state
  const runs = isBusy ? 'other' : null
  const { present, command, viewRing, viewSpaceTime, viewHistory, viewCompare, ...anywhere } =
    actions.page
  const views = { command, viewRing, viewSpaceTime, viewHistory, viewCompare }
  const ofCluster =
    world === null ? [] : named(actions.cluster, { world, isPaused }, searchWords.cluster)
  return [
    ...named(actions.time, state, searchWords.time),
    ...named(views, state, searchWords.page),
    ...named({ present }, state, searchWords.page).map((offer) => ({
      ...offer,
      worksOn: presentedPages,
    })),
    ...onAnyPage(named(anywhere, state, searchWords.page)),
    ...onAnyPage(named(searchOnly, state, searchOnlyWords)),
    ...named(actions.tool, state, searchWords.tool),
    ...named(actions.board, state),
    ...breakpoints.flatMap(({ breakpoint }) => named(actions.breakpoint, { breakpoint, runs })),
    ...selectedEventOffers(state),
    ...ofCluster,
    ...(world === null ? [] : serverAndLinkOffers(world)),
    ...branches.flatMap((branch) => named(actions.branch, branch)),
    ...onAnyPage(demos.flatMap(demoOffers)),
    ...onAnyPage(exampleBoards.flatMap(boardOffers)),
    ...onAnyPage(lessonFiles.flatMap(lessonOffers)),
  ].filter((offer) => offer.whyNot === null || ofCluster.includes(offer))
}

/**
 * The actions that have every typed word. The best match begins a word of the label, the next best one of the other
 * words, and the worst is inside a word of the label. Actions that don't apply come last. One whose name was typed
 * exactly comes first in any case.
 */
export function filterActions(all: readonly NamedOffer[], text: string): readonly NamedOffer[] {
  const wanted = text
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '')
  const needed = wanted.filter((word, i) => i === 0 || word !== 'the')
  const found = all.flatMap((action) => {
    const label = ` ${action.searchLabel.toLowerCase()}`
    const ranks = needed.map((word) =>
      [
        label.includes(` ${word}`),
        ` ${action.words}`.includes(` ${word}`),
        label.includes(word),
      ].indexOf(true),
    )
    const isExact = label.replace(/…$/u, '') === ` ${wanted.join(' ')}`
    const rank = isExact
      ? -1
      : ranks.reduce((sum, each) => sum + each, action.whyNot === null ? 0 : 100)
    return ranks.includes(-1) ? [] : [{ action, rank }]
  })
  return found.toSorted((a, b) => a.rank - b.rank).map(({ action }) => action)
}

/** The offers of a group that have a name in the search. */
function named<Subject>(
  group: Readonly<Record<string, Action<Subject>>>,
  subject: Subject,
  words: Readonly<Record<string, string>> = {},
): readonly NamedOffer[] {
  return Object.entries(group).flatMap(([id, action]) => {
    const { searchLabel, ...offer } = offerOf(action, subject)
    if (searchLabel === null) return []
    return [{ ...offer, searchLabel, words: words[id] ?? '', worksOn: sandboxPages }]
  })
}

function onAnyPage(offers: readonly NamedOffer[]): readonly NamedOffer[] {
  return offers.map((offer) => ({ ...offer, worksOn: 'any' }))
}

/** Pages and settings that are links or boxes elsewhere, so that the table has no action for them. */
const searchOnly = {
  demos: goes('Demos', { page: 'demos' }),
  lab: goes('Lab', { page: 'lab' }),
  workshop: goes('Workshop: write your own Raft', workshopPage()),
  check: goes('Check a trace or a history', tracePage()),
  sampleTrace: goes('Check: the sample trace', tracePage('sample')),
  figure2: goes('Figure 2: all rules of Raft', { page: 'figure2', line: null }),
  wholeCourse: goes('The whole course on one page', { page: 'wholeCourse' }),
  exam: goes('The final test', lessonPage('test')),
  editor: goes('Edit a lesson', { page: 'edit', name: null, step: null }),
  introduction: goes('First page', { page: 'intro' }),
  speechOff: shows('Screen reader announcements: off', { speech: 'off' }),
  speechSome: shows('Screen reader announcements: some', { speech: 'milestones' }),
  speechAll: shows('Screen reader announcements: everything', { speech: 'all' }),
  keysOn: shows('Single-key shortcuts: on', { hasKeys: true }),
  keysOff: shows('Single-key shortcuts: off', { hasKeys: false }),
}

const searchOnlyWords: SearchWords<typeof searchOnly> = {
  workshop: 'code javascript exercise implement',
  check: 'judge linearizability jepsen maelstrom edn file',
  figure2: 'paper summary',
  wholeCourse: 'print handout',
  exam: 'exam quiz',
  editor: 'editor author',
  introduction: 'introduction tour welcome',
}

/** This is not in the table, because every page with keys would then download all lessons. */
const openLesson: Action<LessonFile> = {
  label: (file) => `Lesson: ${scenarioTitle(file)}`,
  run: ({ viewStore }, file) => navigate(viewStore, lessonPage(file.name)),
}

/** A lesson is also found by the name in its address, and by the titles of its demos. */
function lessonOffers(file: LessonFile): readonly NamedOffer[] {
  const titles = demos.filter(({ lesson }) => lesson === file.name).map(({ title }) => title)
  const words = [file.name.replaceAll('-', ' '), file.name, ...titles]
  return named({ openLesson }, file, { openLesson: words.join(' ').toLowerCase() })
}

function demoOffers({ name, title, question, words = '' }: Demo): readonly NamedOffer[] {
  const open = goes(`Demo: ${title}`, { page: 'link', kind: 'demo', link: demoLink(name) })
  return named({ open }, null, { open: `${name} ${question.toLowerCase()} ${words}` })
}

function boardOffers({ name, board }: (typeof exampleBoards)[number]): readonly NamedOffer[] {
  const open = goes(`Board: ${name}`, { page: 'link', kind: 'board', link: boardLink(board) })
  return named({ open }, null, { open: 'example paper logs who can win? what is safe?' })
}

/** Only the inspector reads the event's record, so the search can't offer a replay without it. */
function selectedEventOffers({ selection, event, isPast }: ActionState): readonly NamedOffer[] {
  if (selection?.type !== 'event') return []
  const isShown = isPast && event === selection.event
  return named(actions.event, { event: selection.event, isShown, isRequested: false })
}

function serverAndLinkOffers(world: World): readonly NamedOffer[] {
  const servers = serversOf(world)
  const links = servers.flatMap((a, i) => servers.slice(i + 1).map((b) => ({ world, a, b })))
  const directions = servers.flatMap((a) =>
    servers.filter((b) => b !== a).map((b) => ({ world, a, b })),
  )
  const { cutOrHealOneWay, ...wholeLink } = actions.link
  const slots = Object.values(world.servers)
  const { crashWithFault } = actions.disk
  const offers = [
    ...slots.flatMap((slot) => named(actions.server, { world, slot }, searchWords.server)),
    ...links.flatMap((link) => named(wholeLink, link)),
    ...directions.flatMap((link) => named({ cutOrHealOneWay }, link, searchWords.link)),
    ...slots.flatMap((slot) =>
      diskFaultKinds.flatMap(([kind]) =>
        named({ crashWithFault }, { slot, kind, lost: 1, delayMs: 0, isFull: false }),
      ),
    ),
    ...lossPercents.flatMap((percent) => named(actions.loss, { world, percent }, searchWords.loss)),
  ]
  // Their keys act on the selection, which may be another server or link.
  return offers.map((offer) => ({ ...offer, key: undefined }))
}
