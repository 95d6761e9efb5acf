import { expect, it } from 'vitest'

import { chapters } from './course'
import { examQuestions } from './exam'

it('the final test asks about all seven chapters, with built answers and changes to Figure 2', () => {
  for (let seed = 0; seed < 60; seed++) {
    const questions = examQuestions(seed)
    const taught = questions.map(({ teaching }) =>
      chapters.findIndex(({ files, extras }) =>
        [...files, ...extras].some(({ name }) => name === teaching),
      ),
    )
    expect(new Set(taught)).toEqual(new Set([0, 1, 2, 3, 4, 5, 6]))
    expect(questions.filter(({ question }) => question.isBuilt)).toHaveLength(5)
    expect(questions.filter(({ lesson }) => lesson.goal !== null)).toHaveLength(2)
    expect(new Set(questions.map(({ name }) => name)).size).toBe(12)
  }
})
