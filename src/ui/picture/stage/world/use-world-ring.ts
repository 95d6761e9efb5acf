import { useContext, useMemo, useState } from 'react'

import { isJoint, type ServerId } from '../../../../core/raft/index'
import { partitionOf } from '../../../../core/world/partition'
import { configurationIn, currentTermOf, halvesOf } from '../../../../core/world/queries'
import type { World } from '../../../../core/world/world'
import { windowsStore } from '../../../../playground/store/cluster-store'
import type { Selection } from '../../../../playground/store/selection-store'
import { activeFaults } from '../../../actions/active-faults'
import { isLeader } from '../../../actions/server-actions'
import { usePicture, type PictureSpec } from '../../../parts/picture-context'
import { serverView } from '../../../parts/server/server-view'
import { isCampaign } from '../../../parts/server/vote-text'
import { useStores } from '../../../parts/stores'
import type { DiscModel, LabelModel, RingModel, RingStore } from '../../layout/ring-model'
import { StepContext } from '../../layout/stage-context'
import { countsAt, isRetrySkipped } from './server-counts'
import { isNewVoter, labelWord, otherStandingText, slideNotes, spokenOnSlide } from './slide-labels'
import { createTraffic, type Picture } from './world-flights'
import { linkState, worldRing } from './world-ring'

/** The whole model of the moment that the stores show, with the marks of the current step. */
export function useWorldRing(isOnSlide: boolean): RingStore {
  const stores = useStores()
  const spec = usePicture()
  const step = useContext(StepContext)
  const [quiet] = useState(() => new Map<string, boolean>())
  const traffic = useMemo(
    () => createTraffic(stores.viewStore, { spec, isOnSlide, step }, quiet),
    [stores, spec, isOnSlide, step, quiet],
  )
  return useMemo(
    () =>
      worldRing(stores, (ring, state) => {
        const { world } = state
        if (world === null) return {}
        const { marked } = stores.viewStore.getState()
        const shown = { world, spec, isOnSlide, step, marked }
        return { ...detailsOf(ring, shown), ...traffic(ring, state) }
      }),
    [stores, spec, isOnSlide, step, traffic],
  )
}

interface Shown extends Picture {
  readonly world: World
  readonly marked: readonly Selection[]
}

function detailsOf(ring: RingModel, shown: Shown): Partial<RingModel> {
  const { world, spec, isOnSlide, step, marked } = shown
  // Outside the sandbox, servers are drawn and named only with the parts that the picture's spec has.
  const hasSlideDiscs = isOnSlide || spec.kind === 'framedSandbox'
  const changes = serverChanges(step.before, world)
  const labelled = withLinkLabels(world, spec)
  return {
    discOf(id) {
      const disc = ring.discOf(id)
      if (disc === null) return null
      const isChanged = id in changes || isNewVoter(world, id)
      const isMarked = marked.some((each) => each.type === 'server' && each.server === id)
      return { ...(hasSlideDiscs ? slideDisc(disc, id, shown) : disc), isChanged, isMarked }
    },
    labelOf: (id, { size }) => labelOf(id, shown, changes[id], size.width),
    linkOf: ({ a, b }) => linkState(labelled, a, b),
    sides: () => partitionOf(world),
    halves() {
      const configuration = configurationIn(world)
      return isJoint(configuration) ? halvesOf(configuration) : []
    },
    // A lesson holds messages and writes to show them one by one. That is no fault for its reader.
    faults: () => activeFaults(labelled).filter(({ verb }) => !isOnSlide || verb !== 'Release'),
  }
}

/** A world with its links as the picture draws them. The cuts are always its own. */
function withLinkLabels(world: World, { linkLabels }: PictureSpec): World {
  return linkLabels ? { ...world, links: { ...linkLabels, cuts: world.links.cuts } } : world
}

/** Without roles, every running server is drawn as a follower is. */
function slideDisc(disc: DiscModel, id: ServerId, { world, spec, step }: Shown): DiscModel {
  const { parts } = spec
  const [arc, part] =
    disc.role === 'leader' ? (['lease', 'lease'] as const) : (['time', 'timers'] as const)
  return {
    ...disc,
    spoken: spokenOnSlide(world, id, spec, step),
    role: parts.has('roles') || disc.role === 'down' ? disc.role : 'follower',
    arc: parts.has(part) ? arc : null,
  }
}

/** In pixels. */
const narrowSlide = 440

function labelOf(
  id: ServerId,
  shown: Shown,
  change: string | undefined,
  width: number,
): LabelModel {
  const { world, spec, isOnSlide, step } = shown
  // A small slide has no room for the words about a change. Its sentence tells of that.
  const hasRoom = !isOnSlide || width >= narrowSlide
  const role = labelWord(world, id, spec.parts, isOnSlide)
  const isPlain = role === '' || role === 'follower'
  const retry = isRetrySkipped(world, id, step) ? ['a retry:', 'not executed again'] : []
  const timeout = hasRoom && hasJustTimedOut(id, shown) ? 'after a timeout' : ''
  // Outside a lesson, votes matter only during an election.
  const notes =
    isOnSlide || isCampaign(world) || step.subject?.type === 'election'
      ? slideNotes(world, id, spec, step)
      : [serverView(world, id)?.note ?? '']
  const otherStanding = hasRoom ? otherStandingText(world, id, spec.parts) : ''
  const place = windowsStore.getState().servers.includes(id) ? 'own window' : ''
  return {
    word: isPlain && hasRoom && spec.parts.has('roles') ? (change ?? role) : role,
    counts: countsAt(world, id, spec, step),
    lines: [timeout, ...retry, ...notes, otherStanding, place].filter(Boolean),
  }
}

/** Whether a timeout has made a server a candidate in the current step. Its timer has begun anew, so its disc cannot show that. */
function hasJustTimedOut(id: ServerId, { world, step }: Shown): boolean {
  const { subject, before, isAtMoment } = step
  const raft = world.servers[id]?.server?.raft
  if (!isAtMoment || subject?.type !== 'election' || raft?.role.type !== 'candidate') return false
  const was = before?.servers[id]
  if (was === undefined || currentTermOf(was) === raft.currentTerm) return false
  return subject.candidacies.some(
    ({ server, term, isTimeout }) => server === id && term === raft.currentTerm && isTimeout,
  )
}

type Change = 'restarted' | 'stepped down'

/** What has happened to the running servers between two worlds that their discs alone don't show. */
export function serverChanges(before: World | null, world: World | null): Record<string, Change> {
  const changes: Record<string, Change> = {}
  for (const slot of Object.values(world?.servers ?? {})) {
    const was = before?.servers[slot.id]
    if (was === undefined || slot.server === null) continue
    if (was.incarnation > 0 && slot.incarnation > was.incarnation) changes[slot.id] = 'restarted'
    else if (isLeader(was) && !isLeader(slot)) changes[slot.id] = 'stepped down'
  }
  return changes
}
