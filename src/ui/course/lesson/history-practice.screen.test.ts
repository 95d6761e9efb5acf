import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'

import { readLesson } from '../../../course/lesson/course'
import { answerWords } from '../../../deck/lesson'
import { practiceText } from '../../../course/practice/practice-text'
import type { ExplainedHistory } from '../../../linearizability/explain-history'
import { initialClient } from '../../../linearizability/history'
import { valueAfter } from '../../../linearizability/contradiction'
import { historyAt } from '../../playground/scene/read-history'
import { WholeHistory } from '../../picture/history/WholeHistory'
import { slideScenes } from './paper/slide-scenes'

const seeds = Array.from({ length: Number(process.env['PRACTICE_SEEDS'] ?? 20) }, (_, i) => i + 1)

const drawn = (history: ExplainedHistory, isAsking: boolean) =>
  renderToStaticMarkup(createElement(WholeHistory, { history, isAsking, width: 350 }))

it.each(seeds)('the picture of history %i hides its answer, and then shows it', async (seed) => {
  const lesson = readLesson({ name: 'history', text: practiceText({ kind: 'history', seed }) })
  const right = lesson.steps[0]?.question?.answers.find(({ isRight }) => isRight) ?? expect.fail()
  const { cluster, scene } = await slideScenes(lesson)(0)
  const world = scene.world ?? expect.fail()
  const history = (await historyAt(cluster, world)) ?? expect.fail()
  const { operations, orders, contradiction } = history

  const asked = drawn(history, true)
  expect(asked).toBe(
    drawn({ operations, verdict: 'unknown', sentence: '', orders: [], contradiction: [] }, false),
  )
  // No label is cut, even on a phone.
  expect(asked.match(/>(put \d(, no answer)?|read ?→ ?\d)<\/text>/gu)).toHaveLength(5)

  const callsAt = (indexes: readonly number[] = []) =>
    indexes.flatMap((i) => operations[i] ?? []).filter(({ client }) => client !== initialClient)
  if (answerWords(right).startsWith('Yes')) {
    const order = callsAt(orders[0]).map((call) =>
      call.operation.type === 'put'
        ? `${call.client} puts ${call.operation.value}`
        : `${call.client} reads ${valueAfter(call)}`,
    )
    expect(right.why).toContain(`: ${order.join(', ')}.`)
    expect(drawn(history, false).match(/<circle/gu)).toHaveLength(5)
  } else {
    const wrong = callsAt(contradiction).at(-1) ?? expect.fail()
    expect(answerWords(right)).toContain(`${wrong.client}’s`)
    expect(right.why).toContain(`the old value ${valueAfter(wrong)}`)
    expect(drawn(history, false).match(/\d+(?=" data-contradicting="true")/gu)).toEqual([
      String(operations.indexOf(wrong)),
    ])
  }
})
