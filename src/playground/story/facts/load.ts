import type { DecisionOf } from '../../../core/explain/phrase'
import { findCommand, isOver } from './commands'
import type { Command } from './fact'
import { placeInLoad } from './load-put'
import { note, noteCounts, remember, type Observer } from './observer'

type Sent = Pick<Command, 'operation' | 'server'>

/** This many commands in a row, each within `gapMs` of real time, are a load. They are only counted. */
const load = { commands: 8, gapMs: 1200 }

/** Counts a command towards a load. Returns whether it belongs to one; otherwise it is followed by itself. */
export function joinsLoad(observer: Observer, sent: Sent): boolean {
  const { isCounting, nextInLoad } = observer.known
  const place = sent.server === null ? placeInLoad(sent.operation) : -1
  if (place >= 0) remember(observer, { nextInLoad: place + 1 })
  // The sandbox's load stays one step, even if a pause or a change of speed makes its gaps long.
  const isNext = isCounting && place >= load.commands && place === (nextInLoad ?? place)
  return isNext || joinsStreak(observer, sent)
}

function joinsStreak(observer: Observer, sent: Sent): boolean {
  const { count: event, at, perMille } = observer.world
  const { streak: last, lastAct, commands } = observer.known
  const isPinned = sent.server !== null
  const gapMs = (at - last.at) / (perMille === 0 ? 1000 : perMille)
  const isSoon = last.count > 0 && gapMs <= load.gapMs
  const isUnderLoad = isSoon && last.count >= load.commands && !last.isPinned
  // A command to a certain server is the user's own.
  if (isUnderLoad && isPinned) return false
  // A load goes on through faults, except while time is paused.
  const goesOn = (isUnderLoad && perMille > 0) || (isSoon && lastAct <= last.event)
  const streak = goesOn
    ? { ...last, count: last.count + 1, event, at, isPinned: last.isPinned && isPinned }
    : { count: 1, from: event, event, at, isPinned }
  remember(observer, { streak })
  if (streak.count === load.commands) {
    const earlier = commands.filter((each) => each.from < streak.from && !isOver(each))
    remember(observer, { commands: earlier, isCounting: true })
    note(observer, { type: 'load', from: streak.from })
  }
  return streak.count >= load.commands
}

/** Counts a write that is not followed by itself, when the first server executes it. */
export function countWrite(observer: Observer, execution: DecisionOf<'applied'>): void {
  const { kind, index, client, serial, isRetry } = execution
  const { lastExecuted, isCounting } = observer.known
  if (kind !== 'write') return
  const isCounted = isCounting && !isRetry && findCommand(observer, client, serial) === undefined
  if (index <= lastExecuted) return
  remember(observer, { lastExecuted: index })
  if (isCounted) noteCounts(observer, { writes: 1 })
}
