import { expect, it } from 'vitest'

import { RequestError } from '../../core/lib/request-error'
import { problemText } from './problem-text'

it('shows a refused request in its own words', () => {
  expect(problemText(new RequestError('S9 is not a server.'))).toBe('S9 is not a server.')
  expect(problemText(new Error('boom'))).toContain('boom')
})
