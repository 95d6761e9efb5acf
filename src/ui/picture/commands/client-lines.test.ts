import { expect, it } from 'vitest'

import { commandsInLines } from './client-lines'
import type { CommandView } from './command-view'

/** `A` waits, and `A:7` has ended at event 7. The oldest comes first. */
function viewsOf(commands: string): readonly CommandView[] {
  return commands.split(' ').map((command, serial) => {
    const [client, end] = command.split(':')
    const endEvent = end === undefined ? null : Number(end)
    return {
      client,
      serial,
      endEvent,
      state: endEvent === null ? 'waiting' : 'done',
    } as CommandView
  })
}

it.each([
  ['all commands, in the order of their clients', 'C:1 A B:2', 3, 'A B C'],
  ['the command that has just ended, before any that waits', 'A:10 B C', 1, 'A'],
  ['a command that waits, before one that ended earlier', 'A B:9', 1, 'A'],
  ['a command that waits, beside the last of two that have just ended', 'A B:10 C:11', 2, 'A C'],
  ['the newest that waits, and then the oldest', 'A B C D', 2, 'A D'],
  ['the newest of those that ended earlier', 'A:1 B:2 C:3', 2, 'B C'],
])('the lines of a step from event 10 show %s', (_, commands, lines, clients) => {
  const shown = commandsInLines(viewsOf(commands), lines, 10)
  expect(shown.map(({ client }) => client).join(' ')).toBe(clients)
})

it('the commands of one client stand in the order in which it sent them', () => {
  expect(commandsInLines(viewsOf('A A:10'), 2, 10).map(({ serial }) => serial)).toEqual([0, 1])
})
