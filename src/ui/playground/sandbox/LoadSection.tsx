import { useCallback, useEffect, useRef, useState } from 'react'

import type { RequestResult } from '../../../runtime/cluster/cluster'
import type { Request } from '../../../core/world/request'
import styles from '../../parts/Controls.module.css'
import { useStores } from '../../parts/stores'

/** Sends many puts to the cluster, so that there is something that could be lost. */
export function LoadSection() {
  const { counts, rate, setRate, burst } = useLoad()
  return (
    <>
      <h4>Load{counts.asked > 0 && `: ${counts.asked} puts sent`}</h4>
      <div className={styles.row}>
        {[2, 10].map((perSecond) => (
          <button
            key={perSecond}
            type="button"
            className={styles.small}
            aria-pressed={rate === perSecond}
            onClick={() => setRate(rate === perSecond ? 0 : perSecond)}
          >
            {perSecond} puts/s
          </button>
        ))}
        <button type="button" className={styles.small} onClick={() => burst(100)}>
          100 puts
        </button>
      </div>
      {counts.asked > 0 && <p className={styles.say}>{summary(counts)}</p>}
    </>
  )
}

function summary({ asked, done, unknown, refused }: LoadCounts): string {
  const waiting = asked - done - unknown - refused
  return [
    `${done} acknowledged`,
    ...(waiting > 0 ? [`${waiting} waiting`] : []),
    ...(unknown > 0 ? [`${unknown} unknown`] : []),
    ...(refused > 0 ? [`${refused} refused`] : []),
  ].join(', ')
}

interface LoadCounts {
  readonly asked: number
  readonly done: number
  /** The number of writes without an answer in time. They may have been executed. */
  readonly unknown: number
  readonly refused: number
}

const nothing: LoadCounts = { asked: 0, done: 0, unknown: 0, refused: 0 }
/** The most writes that wait for an answer at the same time. */
const window = 32
const keys = 20

/** The nth write. The keys repeat. */
function putOf(n: number): Request {
  return {
    type: 'put',
    key: `k${n % keys}`,
    value: `${n}`,
    server: null,
    mode: null,
    as: null,
  }
}

function countOf({ type }: RequestResult): keyof LoadCounts {
  return type === 'unknown' ? 'unknown' : type === 'overloaded' ? 'refused' : 'done'
}

/** Sends puts at a steady rate, or a number of them as fast as they are answered. */
function useLoad(): {
  readonly counts: LoadCounts
  readonly rate: number
  readonly setRate: (perSecond: number) => void
  readonly burst: (n: number) => void
} {
  const { cluster, clusterStore } = useStores()
  const [counts, setCounts] = useState(nothing)
  const [rate, setRate] = useState(0)
  const waiting = useRef(0)
  const left = useRef(0)
  const next = useRef(0)

  const put = useCallback((): Promise<void> => {
    const n = next.current++
    waiting.current++
    const count = (what: keyof LoadCounts) =>
      setCounts((before) => ({ ...before, [what]: before[what] + 1 }))
    count('asked')
    return cluster
      .request(putOf(n))
      .then(
        (outcome) => count(countOf(outcome)),
        () => count('refused'),
      )
      .then(() => {
        waiting.current--
      })
  }, [cluster])

  const pump = useCallback(
    function pump() {
      while (left.current > 0 && waiting.current < window) {
        left.current--
        void put().then(pump)
      }
    },
    [put],
  )

  const burst = useCallback(
    (n: number) => {
      if (waiting.current === 0) setCounts(nothing)
      left.current += n
      pump()
    },
    [pump],
  )

  useEffect(() => {
    if (rate === 0) return
    const timer = setInterval(() => {
      const isPaused = clusterStore.getState().world?.perMille === 0
      if (!isPaused && waiting.current < window) void put()
    }, 1000 / rate)
    return () => clearInterval(timer)
  }, [clusterStore, put, rate])

  return { counts, rate, setRate, burst }
}
