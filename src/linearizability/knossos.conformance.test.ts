import { describe, expect, it } from 'vitest'

import { listVectors, readVector } from '../core/lib/testing/vectors'
import { readHistory } from './history-formats/read-history'
import { explainHistory } from './explain-history'

describe.each([
  { folder: 'knossos/good', files: 113, verdict: 'linearizable' },
  { folder: 'knossos/bad', files: 7, verdict: 'illegal' },
])('the histories in $folder', ({ folder, files, verdict }) => {
  it('are all there', () => {
    expect(listVectors(folder)).toHaveLength(files)
  })

  it.each(listVectors(folder))(`%s is ${verdict}, if it has an answer`, (path) => {
    const expected = hasAnswer(path) ? verdict : 'empty'
    expect(explainHistory(readHistory(readVector(path))).verdict).toBe(expected)
  })
})

const hasAnswer = (path: string): boolean => readVector(path).includes(':type :ok')

it('four of the good histories have nothing to check', () => {
  expect(listVectors('knossos/good').filter((path) => !hasAnswer(path))).toHaveLength(4)
})
