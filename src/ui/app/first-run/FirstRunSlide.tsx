import { serverId } from '../../../core/raft/index'
import { navigate } from '../../../playground/store/navigate'
import { leaderOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { usualSpec, type PictureSpec } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { useFrameStore, usePolled } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { SlidePage } from '../../playground/present/SlidePage'
import {
  drainingText,
  glanceAt,
  healedText,
  partedText,
  rivalsText,
  settledText,
  votingText,
} from './first-run-words'
import type { FirstRun } from './use-first-run'

/** Explains what happens after the visitor's first crash, with the numbers of this run. */
export function FirstRunSlide({ firstRun }: { readonly firstRun: FirstRun }) {
  const { clusterStore, viewStore } = useStores()
  const { send: ask } = useRequest('notice')
  const { state, story, send } = firstRun
  const isDown = useFrameStore(clusterStore, ({ world }) =>
    Object.values(world?.servers ?? {}).some(
      ({ id, status }) => id === story.crashed && status === 'down',
    ),
  )
  const leader = useFrameStore(clusterStore, ({ world }) => world && leaderOf(world))
  const onSplit = () => {
    const seen = glanceAt(clusterStore.getState().world)
    if (seen !== null && seen.leader !== null) send({ type: 'split', seen })
  }
  const onLearn = () => {
    navigate(viewStore, { page: 'lessons' })
    send({ type: 'end' })
  }
  const onHeal = () => ask({ type: 'heal', from: null, to: null })
  const onRestart = () => {
    if (story.crashed !== null) ask({ type: 'restart', server: serverId(story.crashed) })
  }
  const part = parts[state] ?? 1
  const way = (label: string, act: () => void, isMain = false) => (
    <button
      type="button"
      className={isMain ? 'btn ink' : 'btn'}
      data-next={isMain || undefined}
      onClick={act}
    >
      {label}
    </button>
  )
  return (
    <SlidePage
      title="Introduction"
      tools={
        <button type="button" onClick={() => send({ type: 'end' })}>
          Skip the introduction
        </button>
      }
      text={<Caption firstRun={firstRun} />}
      spec={plainPicture}
      progress={part / 3}
    >
      {state === 'settled' && leader !== null && way(`Cut ${leader} off`, onSplit, true)}
      {state === 'settled' && isDown && way(`Restart ${story.crashed}`, onRestart)}
      {state === 'rivals' && way('Heal the network', onHeal, true)}
      {state === 'healed' && way('Learn it step by step', onLearn, true)}
      {state === 'healed' && way('Open the sandbox', () => send({ type: 'end' }))}
      <span>{part} of 3</span>
    </SlidePage>
  )
}

/** A new visitor knows nothing yet of safety rules or voters. */
const plainPicture: PictureSpec = {
  ...usualSpec,
  parts: new Set([...usualSpec.parts].filter((part) => part !== 'verdict' && part !== 'members')),
}

/** After the crash come a partition and its end. */
const parts: Partial<Record<FirstRun['state'], number>> = { parted: 2, rivals: 2, healed: 3 }

function Caption({ firstRun }: { readonly firstRun: FirstRun }) {
  const { cluster, clusterStore } = useStores()
  const text = usePolled(() => {
    const { world } = clusterStore.getState()
    return world === null ? '' : captionOf(firstRun, world, cluster.worldNow())
  }, 100)
  return (
    <p ref={takeFocus} tabIndex={-1}>
      {text}
    </p>
  )
}

function captionOf({ state, story }: FirstRun, world: World, now: number): string {
  switch (state) {
    case 'draining':
      return drainingText(story.crashed, world, now)
    case 'voting':
      return votingText(world)
    case 'parted':
      return world.links.cuts.length === 0 ? settledText(story, world) : partedText(story, world)
    case 'rivals':
      return rivalsText(story, world)
    case 'healed':
      return healedText(story, world)
    default:
      return settledText(story, world)
  }
}

/** Focuses the caption, because the button that the visitor pressed is gone. */
function takeFocus(caption: HTMLElement | null): void {
  if (document.activeElement === document.body) caption?.focus({ preventScroll: true })
}
