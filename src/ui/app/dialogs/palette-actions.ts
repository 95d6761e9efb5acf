import { serversOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { lessonFiles, readLesson } from '../../../course/lesson/course'
import type { SetBreakpoint } from '../../../playground/debug/breakpoints/breakpoint'
import { navigate } from '../../../playground/store/navigate'
import { lessonPage } from '../../../route'
import { offerOf, offersOf, type Action, type Offer } from '../../actions/action'
import { actions } from '../../actions/actions'
import { lossPercents } from '../../actions/cluster-actions'
import type { BranchSubject } from '../../actions/debugger-actions'
import { diskFaultKinds } from '../../actions/fault-actions'
import type { ActionState } from '../../actions/subjects'

/** An offer that the palette can show. */
export type NamedOffer = Offer & { readonly searchLabel: string }

/** All actions that apply now: first for time and the page, then for each server, each link, the cluster and each branch. */
export function paletteActions(
  state: ActionState,
  breakpoints: readonly SetBreakpoint[],
  branches: readonly BranchSubject[] = [],
): readonly NamedOffer[] {
  const { world, isBusy, isPaused } = state
  const runs = isBusy ? 'other' : null
  return [
    ...offersOf(actions.time, state),
    ...offersOf(actions.page, state),
    ...offersOf(actions.tool, state),
    ...lessonOffers(),
    ...breakpoints.flatMap(({ breakpoint }) => offersOf(actions.breakpoint, { breakpoint, runs })),
    ...selectedEventOffers(state),
    ...(world === null ? [] : clusterOffers(world, isPaused)),
    ...branches.flatMap((branch) => offersOf(actions.branch, branch)),
  ].filter(isListed)
}

/** The actions whose labels contain every typed word. Those where the words begin a word of the label come first. */
export function filterActions(all: readonly NamedOffer[], text: string): readonly NamedOffer[] {
  const wanted = text
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '')
  const found = all.flatMap((action) => {
    const label = action.searchLabel.toLowerCase()
    if (!wanted.every((each) => label.includes(each))) return []
    const misses = wanted.filter((each) => !` ${label}`.includes(` ${each}`)).length
    return [{ action, misses }]
  })
  return found.toSorted((a, b) => a.misses - b.misses).map(({ action }) => action)
}

/** This is not in the table, because every page with keys would then download all lessons. */
const openLesson: Action<(typeof lessonFiles)[number]> = {
  label: (file) => `Lesson: ${readLesson(file).title}`,
  run: ({ viewStore }, file) => navigate(viewStore, lessonPage(file.name)),
}

let knownLessons: readonly Offer[] | undefined

/** Reading the titles parses every lesson, which is too slow to repeat for each typed letter. */
function lessonOffers(): readonly Offer[] {
  knownLessons ??= lessonFiles.map((file) => offerOf(openLesson, file))
  return knownLessons
}

/** Only the inspector reads the event's record, so the search can't offer a replay without it. */
function selectedEventOffers({ selection, event, isPast }: ActionState): readonly Offer[] {
  if (selection?.type !== 'event') return []
  const isShown = isPast && event === selection.event
  return offersOf(actions.event, { event: selection.event, isShown, isRequested: false })
}

function clusterOffers(world: World, isPaused: boolean): readonly Offer[] {
  const servers = serversOf(world)
  const links = servers.flatMap((a, i) => servers.slice(i + 1).map((b) => ({ world, a, b })))
  const offers = [
    ...Object.values(world.servers).flatMap((slot) => offersOf(actions.server, { world, slot })),
    ...links.flatMap((link) => offersOf(actions.link, link)),
    ...offersOf(actions.cluster, { world, isPaused }),
    ...Object.values(world.servers).flatMap((slot) =>
      diskFaultKinds.map(([kind]) =>
        offerOf(actions.disk.crashWithFault, { slot, kind, lost: 1, delayMs: 0, isFull: false }),
      ),
    ),
    ...lossPercents.flatMap((percent) => offersOf(actions.loss, { world, percent })),
  ]
  // Their keys act on the selection, which may be another server or link.
  return offers.map((offer) => ({ ...offer, key: undefined }))
}

function isListed(offer: Offer): offer is NamedOffer {
  return offer.searchLabel !== null && offer.whyNot === null
}
