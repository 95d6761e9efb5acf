import { usePlayback } from '../../actions/playback/use-playback'
import { timeActions } from '../../actions/time-actions'
import { LiveButton } from '../../controls/time/LiveButton'
import { Sentence } from '../../controls/time/Sentence'
import { useShownSentence } from '../../controls/time/shown-sentence'
import { StoryLine } from '../../controls/time/StoryLine'
import { SpeedMenu, StoryButtons, WayButton } from '../../controls/time/TimeButtons'
import styles from '../../controls/time/Transport.module.css'
import { TransportIcon } from '../../controls/time/TransportIcon'
import { useFollowTime } from '../../controls/time/use-follow-time'
import { useReplay } from '../../controls/time/use-replay'
import { Region, lazy } from '../../parts/Region'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

const RuleBand = lazy(async () => ({ default: (await import('../debugger/RuleBand')).RuleBand }))
const StopBand = lazy(async () => ({ default: (await import('../debugger/StopBand')).StopBand }))
const TimeDetails = lazy(async () => ({ default: (await import('./TimeDetails')).TimeDetails }))

/** The time bar: Back, Play and Next, the sentence about the shown moment, *Live*, and the story as a line. */
export function Transport({ size = 'usual' }: { readonly size?: 'usual' | 'present' }) {
  const { viewStore } = useStores()
  const isOpen = useFrameStore(viewStore, (state) => state.hasTimeDetails)
  return (
    <footer className={styles.bar} aria-label="Time" data-size={size}>
      <Followers />
      <Region name="A part of the time bar" isSmall>
        <RuleBand />
        <StopBand />
      </Region>
      <div className={styles.parts}>
        <div className={styles.keys} role="group" aria-label="Move through the story">
          <StoryButtons />
          <SpeedMenu />
        </div>
        <ShownSentence />
        <div className={styles.ways}>
          <WayButton action={timeActions.backToLesson} />
          <LiveButton />
          <button
            type="button"
            className={styles.move}
            aria-label="More time controls"
            aria-expanded={isOpen}
            title="Single events, branches, and a lane for each server"
            onClick={() => viewStore.setState({ hasTimeDetails: !isOpen })}
          >
            <TransportIcon name="more" />
          </button>
        </div>
        <StoryLine hasLanes={!isOpen} />
      </div>
      {isOpen && (
        <Region name="The details of the time bar" isSmall>
          <TimeDetails />
        </Region>
      )}
    </footer>
  )
}

function ShownSentence() {
  return <Sentence text={useShownSentence().text} />
}

/** What follows the shown moment. It draws nothing, so the bar doesn't render with it. */
function Followers() {
  useReplay(usePlayback())
  useFollowTime()
  return null
}
