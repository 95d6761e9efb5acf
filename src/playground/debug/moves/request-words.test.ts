import { expect, it } from 'vitest'

import { s1 } from '../../../core/server/testing/servers'
import { newWorld } from '../../../core/world/new-world'
import { plainHeader } from '../../../core/world/testing/header'
import { requestWords } from './request-words'

it('names a request for a session as scripts find it in the report of a replay', () => {
  const request = { type: 'register', client: 'A', server: s1, limit: 1 } as const
  expect(requestWords(request, newWorld(plainHeader))).toBe('register A at S1')
})
