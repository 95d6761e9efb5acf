import { useEffect, useState } from 'react'

import type { Debugger } from '../../debug/debugger'
import { termAt } from '../../raft/index'
import { logOf } from '../../world/queries'
import { Problem } from '../parts/Section'
import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import { problemText } from '../parts/use-request'
import { useShown } from '../time/use-shown'
import styles from './Fate.module.css'
import { FateChart } from './FateChart'
import { trackEntry } from './moments'
import type { TrackedEntry } from './moments'
import type { LogIndex, ServerId } from '../../raft/index'
import { shownBranch } from '../../store/debug-store'

interface SlideFateProps {
  readonly server: ServerId
  readonly index: LogIndex
}

/** The fewest events on the axis, so that the first bar doesn't fill it. */
const minSpan = 12

/** The fate of an entry of a lesson's initial logs. It ends at the shown moment, and so gives no ending away. */
export function SlideFate({ server, index }: SlideFateProps) {
  const { cluster, debugStore } = useStores()
  const root = useFrameStore(debugStore, (state) => shownBranch(state).header.run)
  const { event, earliest } = useShown(100)
  const [tracked, setTracked] = useState<TrackedEntry | null>(null)
  const [problem, setProblem] = useState<string | null>(null)
  useEffect(() => {
    trackInitialEntry(cluster, root, earliest, { server, index }).then(
      setTracked,
      (error: unknown) => setProblem(problemText(error)),
    )
  }, [cluster, root, earliest, server, index])
  if (tracked === null) return <Problem text={problem} />
  const span = Math.max(minSpan, event + 1 - tracked.createdAt)
  return (
    <div className={styles.slide}>
      <FateChart
        tracked={tracked}
        scale={(at) => (at + 0.5 - tracked.createdAt) / span}
        last={event}
      />
    </div>
  )
}

async function trackInitialEntry(
  cluster: Debugger,
  branch: string,
  first: number,
  { server, index }: SlideFateProps,
): Promise<TrackedEntry | null> {
  const worldAt = (event: number) => cluster.worldAt(event, branch)
  const slot = (await worldAt(first)).servers[server]
  const term = slot === undefined ? null : termAt(logOf(slot), index)
  return term === null ? null : trackEntry(worldAt, { index, term }, first, first)
}
