import { expect, it } from 'vitest'

import { historyOf } from '../../../../linearizability/client-history'
import { explainHistory } from '../../../../linearizability/explain-history'
import { readRecentHistory } from '../../../../playground/debug/verdicts/recent-history'
import { parseLesson } from '../../../../deck/lesson'
import { shownBranch } from '../../../../playground/store/debug-store'
import { slideScenes } from './slide-scenes'

it('judges the history of a slide from the values that the lesson declares', async () => {
  const lesson = parseLesson(
    'cluster S1\nnode S1 role=leader term=1 vote=S1 log=1:x~1 commit=1\nready\nput A x=2 @S1\nsay "Done."',
  )
  if (!('steps' in lesson)) throw new Error(JSON.stringify(lesson))
  const { cluster } = await slideScenes(lesson)(0)
  const branch = shownBranch(cluster.state())
  const { history } = await readRecentHistory(cluster, branch, branch.length, null)
  expect(explainHistory(historyOf(history))).toMatchObject({
    verdict: 'linearizable',
    operations: [{ client: 'A' }],
  })
})
