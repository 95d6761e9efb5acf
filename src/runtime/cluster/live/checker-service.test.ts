import { afterEach, beforeEach, expect, it, vi } from 'vitest'

import { historyLimits } from '../../../linearizability/history-formats/read-history'
import { checkerService } from './checker-service'

const write = (outcome: string) => `0 :invoke :write 1\n0 :${outcome} :write 1\n`
const explain = (text: string) =>
  checkerService.explainFile(new File([text], 'history.txt'), undefined, () => {})

beforeEach(() => void vi.spyOn(historyLimits, 'operationsInPage', 'get').mockReturnValue(3))
afterEach(() => vi.restoreAllMocks())

it('refuses too many operations before it has read them all, and names the command line', async () => {
  await expect(explain(`${write('ok').repeat(4)}not a row\n`)).rejects.toThrow(
    'This history has more than 3 operations, which is the page’s limit. Use the command line: raft-playground check FILE.',
  )
})

it('counts a Windows line end once, wherever it lies in a long file', async () => {
  for (const start of ['', ' '])
    await expect(
      explain(`${start}${'\r\n'.repeat(40_000)}${write('ok')}not a row`),
    ).rejects.toThrow('Line 40003:')
})

it('does not count failed operations towards the limit', async () => {
  const explained = await explain(write('fail').repeat(10) + write('ok').repeat(3))
  expect(JSON.parse(explained)).toMatchObject({ operations: { length: 3 }, failed: { length: 10 } })
})
