import type { KeyboardEvent, PointerEvent, ReactNode } from 'react'

import { firstIndex } from '../../../core/raft/index'
import { useTintOf } from '../../parts/picture-context'
import { keyOf } from '../../parts/pressed-key'
import styles from './LogGrid.module.css'
import { termRuns } from './log-view'
import type { Grid } from './use-grid'

interface LogFootProps {
  readonly grid: Grid
  readonly words: { readonly name: string; readonly text: string } | null
  /** Stands there without `words`. By default, it explains the marks of replication. */
  readonly legend?: ReactNode
}

/** The line below the logs: small print, and the strip of a long log. Without room for it, only the way back from a scroll is left. */
export function LogFoot({ grid, words, legend = <Legend /> }: LogFootProps) {
  const { hasMore, isFollowing, scrollTo } = grid.scroll
  const follow = (
    <button
      type="button"
      className={styles.follow}
      disabled={isFollowing}
      onClick={() => scrollTo(null)}
    >
      Follow
    </button>
  )
  if (grid.model.content.hasFoot !== true) return !isFollowing && follow
  return (
    <div className={styles.foot}>
      {words && (
        <p className={styles.readout} title={words.text} data-testid="log-readout">
          <b>{words.name}</b> {words.text}
        </p>
      )}
      {!words && legend}
      {hasMore && <LogOverview grid={grid} />}
      {hasMore && follow}
    </div>
  )
}

function Legend() {
  return (
    <p className={styles.legend}>
      <span>A cell’s number is its term.</span>
      <span>
        <i className={styles.commit} /> committed
      </span>
      <span translate="no">
        <i className={styles.match} /> matchIndex
      </span>
      <span translate="no">
        <i className={styles.next} /> nextIndex
      </span>
    </p>
  )
}

/** A whole log as a strip: the terms as colours if they are known, and a frame around the visible part. */
function LogOverview({ grid }: Pick<LogFootProps, 'grid'>) {
  const tintOf = useTintOf()
  const { end, firstSeen, lastSeen, centre, scroll } = grid
  const { start, reference } = grid.model
  const columns = end - start + 1
  const page = Math.max(1, grid.columns.filter(({ type }) => type === 'entries').length)
  const cut = reference ? firstIndex(reference) - start : 0
  const runs = (reference ? termRuns(reference) : [])
    .filter(({ last }) => last >= start)
    .map((run) => ({ ...run, first: Math.max(start, run.first) }))
  const share = (n: number) => `${(n / columns) * 100}%`
  const go = (event: PointerEvent<HTMLDivElement>) => {
    const box = event.currentTarget.getBoundingClientRect()
    centre(start - 1 + Math.round(((event.clientX - box.left) / box.width) * columns))
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const columnsMoved = {
      ArrowLeft: -1,
      ArrowDown: -1,
      ArrowRight: 1,
      ArrowUp: 1,
      PageDown: -page,
      PageUp: page,
      Home: -Infinity,
      End: Infinity,
    }[keyOf(event)]
    if (columnsMoved === undefined) return
    event.preventDefault()
    event.stopPropagation()
    scroll.scrollTo(scroll.first + columnsMoved)
  }
  return (
    <div
      className={styles.overview}
      role="slider"
      tabIndex={0}
      aria-label="Visible part of the logs"
      aria-valuemin={start}
      aria-valuemax={end}
      aria-valuenow={firstSeen}
      aria-valuetext={`index ${firstSeen} to ${lastSeen} of ${end}`}
      onKeyDown={onKeyDown}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId)
        go(event)
      }}
      onPointerMove={(event) => {
        if (event.currentTarget.hasPointerCapture(event.pointerId)) go(event)
      }}
    >
      {cut > 0 && <i data-cut style={{ left: 0, width: share(cut) }} />}
      {runs.map((run) => (
        <i
          key={run.first}
          data-tint={tintOf(run.term)}
          style={{ left: share(run.first - start), width: share(run.last - run.first + 1) }}
        />
      ))}
      <b style={{ left: share(firstSeen - start), width: share(lastSeen - firstSeen + 1) }} />
    </div>
  )
}
