import { expect, it } from 'vitest'

import { embedOptions } from './embed-options'
import { readCommand } from './frame-messages'

it.each([
  { data: { raft: 'next' }, command: { raft: 'next' } },
  { data: { raft: 'goTo', step: 3, more: 1 }, command: { raft: 'goTo', step: 3 } },
  { data: { raft: 'goTo', step: 'split' }, command: { raft: 'goTo', step: 'split' } },
])('$data.raft is a command', ({ data, command }) => {
  expect(readCommand(data)).toEqual(command)
})

it.each([undefined, null, 'next', 7, [], { type: 'next' }, () => 1])(
  'a message for somebody else is ignored: %s',
  (data) => {
    expect(readCommand(data)).toBeNull()
  },
)

it.each([
  { raft: 'explode' },
  { raft: 'goTo' },
  { raft: 'goTo', step: '3' },
  { raft: 'goTo', step: NaN },
  { raft: { toString: null } },
])('a bad command is answered by one sentence: %o', (data) => {
  expect(readCommand(data)).toEqual({ raft: 'problem', text: expect.stringMatching(/^Expected /) })
})

const usual = { view: 'auto', hasControls: true, theme: 'auto', start: 'shared', look: 'slide' }

it.each([
  { search: '?embed', options: usual },
  {
    search: '?embed&view=logs&controls=off&theme=dark&start=first&look=sandbox',
    options: { view: 'logs', hasControls: false, theme: 'dark', start: 'first', look: 'sandbox' },
  },
  { search: '?embed&view=all&controls=maybe&theme=%00&start=2&look=x', options: usual },
])('$search', ({ search, options }) => {
  expect(embedOptions(new URL(search, 'https://raft.example/'))).toEqual(options)
})
