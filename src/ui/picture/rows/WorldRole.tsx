import { useEffect, useRef, useState } from 'react'

import type { ServerId } from '../../../core/raft/index'
import { isLesson, usePicture } from '../../parts/picture-context'
import { roleWord, serverView } from '../../parts/server/server-view'
import { createFrameLoop } from '../layout/frame-loop'
import { useScene } from '../scene/SceneProvider'
import { arcIntervalMs } from '../stage/server/ServerDisc'
import { usePlainRing } from '../stage/world/world-ring'
import { Role } from './Role'
import styles from './Role.module.css'

/** A server's role, with its election timer as a bar. */
export function WorldRole({ id }: { readonly id: ServerId }) {
  const { parts } = usePicture()
  const view = useScene(({ world }) => {
    const { role = 'down', status = 'down' } = serverView(world, id) ?? {}
    return { role, status }
  })
  const { role, status } = view
  if (!parts.has('roles') && status === 'up') return <Role role="follower" word="running" />
  const hasTimer = status === 'up' && ['follower', 'candidate', 'preCandidate'].includes(role)
  return (
    <Role role={role} word={roleWord(view)}>
      {parts.has('timers') && hasTimer && <TimerBar id={id} />}
    </Role>
  )
}

/** The same as the arc around the server's disc, so that the timers can be compared. */
function TimerBar({ id }: { readonly id: ServerId }) {
  const ring = usePlainRing()
  const longest = useScene(
    ({ world }) => world?.servers[id]?.server?.raft.options.electionTimeoutMax ?? 0,
  )
  const [left, setLeft] = useState(() => {
    const { timeLeft, now } = ring.getState()
    return timeLeft?.(id, 'time', now()) ?? 0
  })
  const bar = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (bar.current === null) return
    const loop = createFrameLoop(ring)
    loop.add((now, { timeLeft }) => setLeft(timeLeft?.(id, 'time', now) ?? 0), arcIntervalMs)
    return loop.start(bar.current)
  }, [ring, id])
  // A lesson's timers run out when its text says so, and not by the clock.
  const hasNumber = !isLesson(usePicture())
  return (
    <>
      {hasNumber && <small>{`${Math.round((left * longest) / 10_000) * 10} ms left`}</small>}
      <div ref={bar} className={styles.timer}>
        <i style={{ width: `${(100 * left).toFixed(1)}%` }} data-timer={id} />
      </div>
    </>
  )
}
