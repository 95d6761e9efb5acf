import { useRef, useState } from 'react'

import { grouped } from '../../../core/explain/words'
import { serversOf } from '../../../core/world/queries'
import { addNotice } from '../../../playground/store/cluster-store'
import { shownBranch } from '../../../playground/store/debug-store'
import { useShown } from '../../actions/playback/use-shown'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { problemText } from '../../parts/use-request'
import { ExtraLanes } from './ExtraLanes'
import type { EventPlayer } from './player'
import { useShownSentence } from './shown-sentence'
import { useMoves } from './TimeButtons'
import { TimelineSlider } from './TimelineSlider'

/** How often the timeline is drawn again while the cluster runs, in milliseconds. */
const redrawMs = 250

/** The timeline of the branch that the sandbox shows. */
export function Timeline() {
  const { clusterStore, debugStore, viewStore } = useStores()
  const selected = useFrameStore(viewStore, ({ selection }) =>
    selection?.type === 'server' ? selection.server : null,
  )
  const timeline = useFrameStore(debugStore, (state) => shownBranch(state).timeline, redrawMs)
  const past = useFrameStore(debugStore, ({ moment }) => moment?.event ?? null)
  const { event, earliest, last, isLive } = useShown(redrawMs)
  const scrub = useScrub()
  const player: EventPlayer = {
    timeline,
    servers: useFrameStore(clusterStore, ({ world }) => serversOf(world)),
    event: scrub.at ?? past ?? timeline.last.event,
    earliest,
    last,
    numberOf: Math.floor,
    description: `Event ${grouped(event)}: ${useShownSentence().text}`,
    ...useMoves(),
    dragTo: scrub.to,
    letGo: (to, isEnd) => scrub.letGo(to, isEnd && isLive),
  }
  const isPast = past !== null || scrub.at !== null
  const marks = timeline.mistakes.map((mistake) => ({ ...mistake, mark: 'proof' as const }))
  return <TimelineSlider {...{ player, selected, isPast, marks }} Lanes={ExtraLanes} />
}

/** Moves through the run while the pointer is dragged. Positions that are already outdated are skipped. */
interface Scrub {
  /** The pointer's position during a drag, else null. */
  readonly at: number | null
  readonly to: (event: number) => void
  /** Ends the drag at an event. At the end of the live branch, the present is shown again. */
  readonly letGo: (event: number, isPresent: boolean) => void
}

function useScrub(): Scrub {
  const { cluster, clusterStore } = useStores()
  const [place, setPlace] = useState<number | null>(null)
  const wanted = useRef<number | null>(null)
  const isGoing = useRef(false)
  async function go(): Promise<void> {
    if (isGoing.current) return
    isGoing.current = true
    try {
      while (wanted.current !== null) {
        const event = wanted.current
        wanted.current = null
        await cluster.goTo(event)
      }
    } catch (error) {
      wanted.current = null
      addNotice(clusterStore, problemText(error))
    } finally {
      isGoing.current = false
    }
  }
  function to(event: number): void {
    setPlace(event)
    wanted.current = event
    void go()
  }
  function letGo(event: number, isPresent: boolean): void {
    wanted.current = isPresent ? null : event
    const gone = isPresent ? cluster.backToPresent() : go()
    void gone.finally(() => setPlace(null))
  }
  return { at: place, to, letGo }
}
