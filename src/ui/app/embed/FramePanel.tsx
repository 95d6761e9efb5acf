import { useState, type MouseEvent, type ReactNode } from 'react'
import { useStore } from 'zustand'

import { linkAt } from '../../../runtime/recording/run-link'
import type { Player } from '../../controls/time/player'
import { useMoveKeys } from '../../controls/time/use-move-keys'
import { Icon } from '../../parts/Icon'
import { useStores } from '../../parts/stores'
import { useMedia } from '../../parts/use-media'
import { Slide, type SlideContent } from '../../playground/present/Slide'
import { SafetyVerdict } from '../../controls/verdicts/Verdicts'
import { LinkTitle } from '../../playground/sharing/LinkTitle'
import styles from './Embed.module.css'
import type { EmbedOptions } from './embed-options'
import {
  presentingStore,
  toggleFullScreen,
  useCommands,
  useIsFullScreen,
  useRest,
  type FramePlayer,
} from './use-frame'

const smallFrame = '(height < 18.75rem)'

/** A small frame shows one of these at a time. The picture has a sentence below it, or the moves of a puzzle. */
type Page = 'Picture' | 'Question' | 'Goal' | 'Moves' | 'Logs'

interface FramePanelProps {
  readonly options: EmbedOptions
  readonly player: FramePlayer
  readonly content: SlideContent
  /** For the keys. Null in a cluster that runs. */
  readonly slidePlayer: Player | null
  /** The pages of a small frame, besides the logs. */
  readonly pages: readonly Page[]
  /** Whether the ring gives way to the logs in a frame that has no room for both. */
  readonly isAboutLogs?: boolean
  /** The state and effect of the play button, where they differ from the player's. */
  readonly button?: { readonly isPlaying: boolean; readonly toggle: () => void } | undefined
  /** Draws the buttons that lead on, and gets the one that plays. */
  readonly children: (play: ReactNode) => ReactNode
}

/** A slide that obeys the page around the frame. */
export function FramePanel(props: FramePanelProps) {
  const { options, player, content, slidePlayer, pages, button, children } = props
  useKeys(slidePlayer, options.hasControls)
  const stayPaused = useRest(player)
  const pause = () => {
    stayPaused()
    player.pause()
  }
  useCommands({ ...player, pause })
  const hasRoom = useMedia('(width >= 35rem) and (height >= 25rem), (height >= 35rem)')
  const usual = props.isAboutLogs === true && !hasRoom ? 'logs' : content.view
  const wanted = options.view === 'auto' ? usual : options.view
  const isSmall = useMedia(smallFrame)
  const size = useIsFullScreen() ? 'hall' : 'frame'
  const fitsBoth = !isSmall && (hasRoom || options.view === 'both')
  const all: readonly Page[] = [
    ...(isSmall ? pages : (['Picture'] as const)),
    ...(wanted === 'both' && !fitsBoth ? (['Logs'] as const) : []),
  ]
  const { shown, following, turn } = usePages(player.step, options.hasControls ? all : [])
  function view(): SlideContent['view'] & string {
    if (content.view === 'none') return 'none'
    if (shown === 'Logs' || wanted === 'logs') return 'logs'
    return wanted === 'both' && fitsBoth ? 'both' : 'ring'
  }
  const verdict = (
    <div className={styles.verdict}>
      <LinkTitle className={styles.linkTitle} />
      {content.still == null && content.banner == null && <SafetyVerdict />}
    </div>
  )
  const { isPlaying, toggle } = button ?? {
    isPlaying: player.isPlaying,
    toggle: () => (player.isPlaying ? player.pause() : player.play()),
  }
  const play = <PlayButton isPlaying={isPlaying} toggle={toggle} isOwn={button !== undefined} />
  const timeline = options.hasControls && !isSmall ? content.timeline : null
  return (
    <Slide
      {...content}
      timeline={timeline}
      size={size}
      view={view()}
      isRingAlone={options.view === 'ring' || !fitsBoth}
      page={shown}
      bar={verdict}
    >
      {options.hasControls ? (
        <>
          {children(play)}
          {following !== undefined && (
            <button type="button" className={`btn ${styles.turn}`} onClick={turn}>
              {following === 'Moves' ? 'Picture' : following}
            </button>
          )}
          <OpenLink />
          {document.fullscreenEnabled && <PresentButton />}
        </>
      ) : null}
    </Slide>
  )
}

interface PlayButtonProps {
  readonly isPlaying: boolean
  readonly toggle: () => void
  /** Whether the button has an effect of its own, instead of the player's. */
  readonly isOwn: boolean
}

function PlayButton({ isPlaying, toggle, isOwn }: PlayButtonProps) {
  const label = isPlaying ? 'Pause' : 'Play'
  return (
    <button
      type="button"
      className={`btn ${styles.play}`}
      aria-label={label}
      title={label}
      data-pauses={isOwn}
      onClick={toggle}
    >
      <Icon name={isPlaying ? 'pause' : 'play'} />
    </button>
  )
}

/** Leads to what is shown, in the whole page. */
function OpenLink() {
  const { cluster } = useStores()
  function leave({ currentTarget }: MouseEvent<HTMLAnchorElement>): void {
    const world = cluster.state().moment?.world
    currentTarget.href = `./${world ? linkAt(location.hash, world) : location.hash}`
  }
  return (
    <a className={styles.open} href="./" target="_blank" rel="noopener" onClick={leave}>
      Open <span>in the playground</span>
    </a>
  )
}

function PresentButton() {
  const isPresenting = useIsFullScreen()
  const title = isPresenting ? 'Stop presenting (P)' : 'Present (P)'
  return (
    <button
      type="button"
      className={`btn ${styles.present}`}
      title={title}
      onClick={toggleFullScreen}
    >
      {isPresenting ? 'Stop presenting' : 'Present'}
    </button>
  )
}

/** A frame has the keys of a lesson, and none of those that change a cluster. */
function useKeys(slidePlayer: Player | null, hasControls: boolean): void {
  const move = hasControls ? (slidePlayer?.move ?? null) : null
  const isPresenting = useIsFullScreen()
  const wasPresenting = useStore(presentingStore)
  const talk = move !== null || wasPresenting ? { turn: move, isPresenting, wasPresenting } : null
  const toggleMotion = () => slidePlayer?.toggleMotion?.()
  useMoveKeys(move, hasControls, { toggleMotion, present: toggleFullScreen }, talk)
}

/** The page that is shown and the one that follows, unless there is room for everything. */
function usePages(step: number, pages: readonly Page[]) {
  const [turned, setTurned] = useState({ step, times: 0 })
  const times = turned.step === step ? turned.times : 0
  const turn = () => setTurned({ step, times: (times + 1) % pages.length })
  if (pages.length <= 1) return { turn }
  return { shown: pages[times], following: pages[(times + 1) % pages.length], turn }
}
