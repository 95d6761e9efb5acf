import { listed } from '../../../core/explain/words'
import { decodeCommand } from '../../../core/kv/command'
import { entryAt, lastIndex, logIndex, type Log } from '../../../core/raft/index'
import { commandName } from '../../story/command-words'

/** A longer list ends with a count. */
const mostNames = 3

/** Entries as the story names them: `x=1 and x=2`. Only if none is a client's command, they are named by their indexes. */
export function entryNames(log: Log, from: number, to = from): string {
  const names = new Set<string>()
  for (let index = Math.max(from, log.baseIndex); index <= Math.min(to, lastIndex(log)); index++) {
    const entry = entryAt(log, logIndex(index))
    const command = entry?.type === 'command' ? decodeCommand(entry.command) : null
    if (command?.type === 'operation') names.add(commandName(command.operation))
  }
  if (names.size > 0) return listed([...names], mostNames)
  return from >= to ? `entry ${to}` : `entries ${from} to ${to}`
}
