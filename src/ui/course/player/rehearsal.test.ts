import { expect, it } from 'vitest'

import { historyOf } from '../../../linearizability/client-history'
import { explainHistory } from '../../../linearizability/explain-history'
import { readRecentHistory } from '../../../playground/debug/verdicts/recent-history'
import { parseLesson } from '../../../course/lesson/lesson'
import { shownBranch } from '../../../playground/store/debug-store'
import { rehearse } from './rehearsal'

it('judges a rehearsed history from the values that the lesson declares', async () => {
  const lesson = parseLesson(
    'cluster S1\nnode S1 role=leader term=1 vote=S1 log=1:x~1 commit=1\nready\nput A x=2 @S1\nsay "Done."',
  )
  if (!('steps' in lesson)) throw new Error(JSON.stringify(lesson))
  const { cluster } = await rehearse(lesson)(0)
  const branch = shownBranch(cluster.state())
  const { history } = await readRecentHistory(cluster, branch, branch.length, null)
  expect(explainHistory(historyOf(history))).toMatchObject({
    verdict: 'linearizable',
    operations: [{ client: 'A' }],
  })
})

it.each([
  ['', '↺ Back in time'],
  ['skip "S1 runs again."', '↺ Back in time. S1 runs again.'],
])('gives no reason of its own for going back in time: %s', async (skip, banner) => {
  const lesson = parseLesson(
    `cluster S1\nmark start\ncrash S1\nsay "Down."\nfork start\n${skip}\nsay "From the beginning."`,
  )
  if (!('steps' in lesson)) throw new Error(JSON.stringify(lesson))
  expect((await rehearse(lesson)(1)).banner).toBe(banner)
})
