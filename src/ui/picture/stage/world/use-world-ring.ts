import { useContext, useMemo } from 'react'

import { isJoint, type ServerId } from '../../../../core/raft/index'
import { partitionOf } from '../../../../core/world/partition'
import { configurationIn, halvesOf } from '../../../../core/world/queries'
import type { World } from '../../../../core/world/world'
import { windowsStore } from '../../../../playground/store/cluster-store'
import { activeFaults } from '../../../actions/active-faults'
import { usePicture, withLinkLabels, type PictureSpec } from '../../../parts/picture-context'
import { serverView } from '../../../parts/server/server-view'
import { isCampaign } from '../../../parts/server/vote-text'
import { useStores } from '../../../parts/stores'
import type { DiscModel, LabelModel, RingModel, RingStore } from '../../layout/ring-model'
import { StepContext } from '../../layout/stage-context'
import { serverChanges } from './server-changes'
import { labelWord, otherStandingText, slideNotes, spokenOnSlide } from './slide-labels'
import { createTraffic } from './world-flights'
import { linkState, worldRing } from './world-ring'

export interface StageKind {
  /** Whether the picture has to speak for itself. */
  readonly isOnSlide: boolean
  /** Whether servers are drawn and named only with the parts that the picture's spec has. */
  readonly hasSlideDiscs: boolean
}

/** The whole model of the moment that the stores show, with the marks of the current step. */
export function useWorldRing({ isOnSlide, hasSlideDiscs }: StageKind): RingStore {
  const stores = useStores()
  const spec = usePicture()
  const { before } = useContext(StepContext)
  const traffic = useMemo(
    () => createTraffic(stores.viewStore, spec, isOnSlide),
    [stores, spec, isOnSlide],
  )
  return useMemo(
    () =>
      worldRing(stores, (ring, state) => {
        const { world } = state
        if (world === null) return {}
        const shown = { world, spec, isOnSlide, hasSlideDiscs, before }
        return { ...detailsOf(ring, shown), ...traffic(ring, state) }
      }),
    [stores, spec, isOnSlide, hasSlideDiscs, before, traffic],
  )
}

interface Shown extends StageKind {
  readonly world: World
  readonly spec: PictureSpec
  readonly before: World | null
}

function detailsOf(ring: RingModel, shown: Shown): Partial<RingModel> {
  const { world, spec, isOnSlide, hasSlideDiscs, before } = shown
  const changes = serverChanges(before, world)
  const labelled = withLinkLabels(world, spec)
  return {
    discOf(id) {
      const disc = ring.discOf(id)
      if (disc === null) return null
      const marked = id in changes ? { ...disc, isChanged: true } : disc
      return hasSlideDiscs ? slideDisc(marked, id, shown) : marked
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

/** Without roles, every running server is drawn as a follower is. */
function slideDisc(disc: DiscModel, id: ServerId, { world, spec }: Shown): DiscModel {
  const { parts } = spec
  const [arc, part] =
    disc.role === 'leader' ? (['lease', 'lease'] as const) : (['time', 'timers'] as const)
  return {
    ...disc,
    spoken: spokenOnSlide(world, id, spec),
    role: parts.has('roles') || disc.role === 'down' ? disc.role : 'follower',
    arc: parts.has(part) ? arc : null,
  }
}

/** In pixels. */
const narrowSlide = 440

function labelOf(id: ServerId, shown: Shown, change: string | undefined, width: number): LabelModel {
  const { world, spec, isOnSlide } = shown
  // A small slide has no room for the words about a change. Its sentence tells of that.
  const hasRoom = !isOnSlide || width >= narrowSlide
  const role = labelWord(world, id, spec.parts, isOnSlide)
  const isPlain = role === '' || role === 'follower'
  // Outside a lesson, votes matter only during an election.
  const notes =
    isOnSlide || isCampaign(world)
      ? slideNotes(world, id, spec)
      : [serverView(world, id)?.note ?? '']
  const otherStanding = hasRoom ? otherStandingText(world, id, spec.parts) : ''
  const place = windowsStore.getState().servers.includes(id) ? 'own window' : ''
  return {
    word: isPlain && hasRoom && spec.parts.has('roles') ? (change ?? role) : role,
    lines: [...notes, otherStanding, place].filter(Boolean),
  }
}
