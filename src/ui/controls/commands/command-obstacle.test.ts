import { expect, it } from 'vitest'

import { entries } from '../../../core/lib/persistent-map'
import { commandId } from '../../../core/server/sent-command'
import { s1 } from '../../../core/server/testing/servers'
import { linkedRun } from '../../../playground/testing/linked-run'
import type { SentCommand } from './command-history'
import { whyNoAnswer } from '../../picture/commands/command-obstacle'

it('a crash is no obstacle for a command whose reply is in flight', async () => {
  const { steps } = await linkedRun('reply-before-crash')
  const crash = steps.find(({ record }) => record.type === 'crash' && record.server === s1)
  const { world } = crash?.applied ?? expect.unreachable()
  const messages = [...entries(world.inFlight)].map(([, { message }]) => message)
  const reply = messages.find((each) => each.type === 'ClientResponse') ?? expect.unreachable()
  const obstacleOf = (serial: number) =>
    whyNoAnswer(
      { id: commandId(reply.to, serial), readMode: 'readIndex' } as SentCommand,
      s1,
      world,
      'brief',
    )
  expect(obstacleOf(reply.serial)).toBeNull()
  expect(obstacleOf(reply.serial + 1)).toBe('S1 is down')
})
