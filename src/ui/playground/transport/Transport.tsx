import { count } from '../../../core/explain/words'
import { shownBranch } from '../../../playground/store/debug-store'
import { watchesDemo } from '../../../route'
import { busyStoreOf } from '../../actions/playback/use-move'
import { usePlayback } from '../../actions/playback/use-playback'
import { timeActions } from '../../actions/time-actions'
import {
  LiveButton,
  PlayButton,
  SpeedMenu,
  useMoves,
  WayButton,
} from '../../controls/time/TimeButtons'
import { Sentence, TimeBar } from '../../controls/time/TimeBar'
import { isRunningLive, refreshMs, useShownSentence } from '../../controls/time/shown-sentence'
import { StoryLine } from '../../controls/time/StoryLine'
import { useFollowTime } from '../../controls/time/use-follow-time'
import { useReplay } from '../../controls/time/use-replay'
import { recentSteps, useUnreadStep } from '../../controls/time/use-unread-step'
import { Region, lazy } from '../../parts/Region'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useMedia } from '../../parts/use-media'
import { openedRules } from '../debugger/opened-rule'
import { ConversationChip, StepSize } from './StepSize'
import { useFirstMistake } from './use-first-mistake'

const RuleBand = lazy(async () => (await import('../debugger/RuleBand')).RuleBand)
const StopBand = lazy(async () => (await import('../debugger/StopBand')).StopBand)

/** The time bar of the sandbox, with the size of a step, its speed, *Live*, and the story as a line. */
export function Transport({ size = 'usual' }: { readonly size?: 'usual' | 'present' }) {
  const rule = openedRules.get(useStores().cluster)
  return (
    <TimeBar
      size={size}
      player={useMoves()}
      bands={
        <>
          <Followers />
          <Region name="A part of the time bar" isSmall>
            {rule && <RuleBand opened={rule} />}
            <StopBand />
          </Region>
        </>
      }
      play={<PlayButton />}
      pace={
        <>
          <StepSize />
          <SpeedMenu />
        </>
      }
      chip={<ConversationChip />}
      sentence={<ShownSentence />}
      ways={<Ways isPresenting={size === 'present'} />}
      line={<StoryLine />}
    />
  )
}

/** In Present, a demo has no header, so it needs a way on. */
function Ways({ isPresenting }: { readonly isPresenting: boolean }) {
  const isDemo = useFrameStore(useStores().viewStore, ({ route }) => watchesDemo(route))
  const isNarrow = useMedia('(width < 37.5rem)')
  return (
    <>
      <WayButton action={timeActions.backToSource} data-way="back">
        {isNarrow ? 'Back' : undefined}
      </WayButton>
      <WayButton action={timeActions.backToOwn} data-way="back">
        {isNarrow ? 'My run' : undefined}
      </WayButton>
      {isDemo && isPresenting ? <WayButton action={timeActions.allDemos} /> : <LiveButton />}
    </>
  )
}

function ShownSentence() {
  const { cluster, clusterStore, debugStore } = useStores()
  const busyText = useFrameStore(busyStoreOf(cluster), (state) => state)
  const { text } = useShownSentence()
  const steps = useFrameStore(
    debugStore,
    (state) => recentSteps(shownBranch(state).timeline),
    refreshMs,
  )
  const isLive = useFrameStore(clusterStore, isRunningLive)
  const unread = useUnreadStep(steps, isLive)
  const isRunning = usePlayback().isReplaying || isLive
  if (busyText !== null || unread === null)
    return <Sentence text={busyText ?? text} isRunning={isRunning} />
  const age = unread.stepsAgo === 0 ? 'a moment' : count(unread.stepsAgo, 'step')
  return <Sentence text={unread.sentence} note={`(${age} ago)`} isRunning={isRunning} />
}

/** What follows the shown moment. It draws nothing, so the bar doesn't render with it. */
function Followers() {
  useReplay(usePlayback())
  useFollowTime()
  useFirstMistake()
  return null
}
