import { useState } from 'react'

import { createTaskQueue } from '../../../../runtime/cluster/task-queue'
import { useRequest } from '../../../parts/use-request'
import { MotionClock } from '../../../player/motion-clock'
import type { LessonPlayer } from '../use-lesson-player'

/** A move calls `begin` right before each of its requests, and stops if the result is false. */
export type QueuedMove = (begin: () => boolean, clock: MotionClock) => Promise<void>

export interface MoveQueue {
  /** The buttons of the moves that are not finished, the latest last. */
  readonly waiting: readonly string[]
  /** A double click is one press. */
  readonly press: (button: string, move: QueuedMove) => Promise<void>
  /** Runs a task after the moves that wait. */
  readonly after: (task: () => Promise<void>) => void
  /** Stops the latest unfinished move. Returns true if there is one, and it has changed nothing yet. */
  readonly cancel: () => boolean
}

interface Press {
  readonly button: string
  readonly cancel: () => boolean
}

/** Does what the learner asks for in a puzzle in the order of asking, also during a motion. */
export function useMoveQueue(player: LessonPlayer): MoveQueue {
  const { run } = useRequest('notice')
  const [queue] = useState(createTaskQueue)
  const [presses, setPresses] = useState<readonly Press[]>([])
  const last = presses.at(-1)

  async function press(button: string, move: QueuedMove): Promise<void> {
    if (last?.button === button) return
    const isTheirTurn = player.puzzle.learnersTurn()
    const clock = new MotionClock()
    let state: 'waiting' | 'begun' | 'cancelled' = 'waiting'
    const remove = () => setPresses((old) => old.filter((each) => each.cancel !== cancel))
    function begin(): boolean {
      if (state === 'waiting') state = 'begun'
      return state === 'begun' && isTheirTurn()
    }
    function cancel(): boolean {
      const wasWaiting = state === 'waiting'
      state = 'cancelled'
      clock.hurry()
      remove()
      return wasWaiting
    }
    setPresses((old) => [...old, { button, cancel }])
    await queue.run(() => move(begin, clock)).finally(remove)
  }

  function after(task: () => Promise<void>): void {
    const isTheirTurn = player.puzzle.learnersTurn()
    run(() => queue.run(async () => isTheirTurn() && task()))
  }

  const waiting = presses.map(({ button }) => button)
  return { waiting, press, after, cancel: () => last?.cancel() ?? false }
}
