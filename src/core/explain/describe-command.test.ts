import { describe, expect, it } from 'vitest'

import { describeCommand, equalsFor } from './operation-words'

describe('a command in a transcript', () => {
  it.each([
    {
      client: 'C1.k3f9',
      text: 'register C1',
      why: 'a register names the client as people know it',
    },
    { client: 'c1', text: 'register c1', why: 'a short name is whole' },
  ])('$why', ({ client, text }) => {
    const command = { type: 'register', client, serial: 0, lowest: 0, limit: 512 } as const
    expect(describeCommand(command, equalsFor(true))).toBe(text)
  })

  it('is its operation, where it has one', () => {
    const operation = { type: 'get', key: 'x' } as const
    const command = { type: 'operation', client: 'C1', serial: 1, lowest: 1, operation } as const
    expect(describeCommand(command, equalsFor(true))).toBe('get x')
  })
})
