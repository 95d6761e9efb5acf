import { encodeCommand } from '../core/kv/command'
import type { Command } from '../core/kv/operation'

/** A command, and the client that sends it. */
export interface Asked {
  readonly client: string
  readonly serial: number
  readonly text: string
}

/** The length of each command in the log. */
export const commandBytes = 32

const clients = 100
const keys = 'abcdefghijklmnopqrstuvwxyz'

/** The clients of the load. Their sessions are open from the start. */
export function clientNames(): readonly string[] {
  return Array.from({ length: clients }, (_, i) => nameOf(i))
}

/**
 * Puts number `done` + 1 to `done` + `count`, spread evenly over the clients. Each client has received the
 * replies to all its earlier commands, but none to those in this batch.
 */
export function putsAfter(done: number, count: number): readonly Asked[] {
  return Array.from({ length: count }, (_, i) => {
    const client = (done + i) % clients
    const answered = Math.ceil((done - client) / clients)
    return putOf(nameOf(client), Math.floor((done + i) / clients) + 1, answered + 1)
  })
}

/** A put whose value is as long as needed for the whole command to have the right length. */
function putOf(client: string, serial: number, lowest: number): Asked {
  const key = keys.charAt(serial % keys.length)
  const bare: Command = {
    type: 'operation',
    client,
    serial,
    lowest,
    operation: { type: 'put', key, value: '' },
  }
  const value = 'v'.repeat(commandBytes - encodeCommand(bare).length)
  return {
    client,
    serial,
    text: encodeCommand({ ...bare, operation: { type: 'put', key, value } }),
  }
}

/** Always two characters, so that the length stays the same for a million commands. */
function nameOf(i: number): string {
  return String(i).padStart(2, '0')
}
