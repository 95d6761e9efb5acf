import { useContext, useMemo, useState } from 'react'

import { isJoint, type ServerId } from '../../../../core/raft/index'
import { partitionOf } from '../../../../core/world/partition'
import { configurationIn, halvesOf } from '../../../../core/world/queries'
import type { World } from '../../../../core/world/world'
import { ruleWords } from '../../../../core/explain/active-faults'
import type { Selection } from '../../../../runtime/recording/shared-run'
import { usePicture, type PictureSpec } from '../../../parts/picture-context'
import type { DiscModel, RingModel, RingStore } from '../../layout/ring-model'
import { StepContext } from '../../layout/stage-context'
import { useGestures, useSceneSource } from '../../scene/SceneProvider'
import { captionOf, serverChanges } from './server-words'
import { isNewVoter, spokenOnSlide } from './server-notes'
import { createTraffic, type FirstLook, type Picture } from './world-flights'
import { linkState, worldRing } from './world-ring'

/** The whole model of the scene, with the marks of the current step. */
export function useWorldRing(isOnSlide: boolean): RingStore {
  const source = useSceneSource()
  const gestures = useGestures()
  const spec = usePicture()
  const step = useContext(StepContext)
  const [firstLooks] = useState(() => new Map<string, FirstLook>())
  const traffic = useMemo(
    () => createTraffic(gestures, { spec, isOnSlide, step }, firstLooks),
    [gestures, spec, isOnSlide, step, firstLooks],
  )
  return useMemo(
    () =>
      worldRing(source, gestures, (ring, scene) => {
        const { world, marked, inWindows } = scene
        if (world === null) return {}

        const shown = { world, spec, isOnSlide, step, marked, inWindows }
        return { ...detailsOf(ring, shown), ...traffic(ring, scene) }
      }),
    [source, gestures, spec, isOnSlide, step, traffic],
  )
}

interface RingPicture extends Picture {
  readonly world: World
  readonly marked: readonly Selection[]
  readonly inWindows: readonly ServerId[]
}

function detailsOf(ring: RingModel, shown: RingPicture): Partial<RingModel> {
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
    captionOf: (id) => captionOf(id, shown),
    linkOf({ a, b }) {
      const state = linkState(labelled, a, b)
      return state === 'ok' && hasOwnFault(labelled, a, b) ? 'lossy' : state
    },
    sides: () => partitionOf(world),
    halves() {
      const configuration = configurationIn(world)
      return isJoint(configuration) ? halvesOf(configuration) : []
    },
  }
}

/** Whether a link delays or copies messages, and other links don't. */
function hasOwnFault({ links }: World, a: ServerId, b: ServerId): boolean {
  const rules = [links.single[`${a}>${b}`], links.single[`${b}>${a}`]]
  return rules.some((rule) => rule !== undefined && ruleWords(rule).length > 0)
}

/** A world with its links as the picture draws them. The cuts are always its own. */
export function withLinkLabels(world: World, { linkLabels }: PictureSpec): World {
  return linkLabels ? { ...world, links: { ...linkLabels, cuts: world.links.cuts } } : world
}

/** Without roles, every running server is drawn as a follower is. */
function slideDisc(disc: DiscModel, id: ServerId, { world, spec, step }: RingPicture): DiscModel {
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
