import { describe, expect, it } from 'vitest'

import { listVectors, readVector } from '../lib/testing/vectors'
import { readHistory } from './formats/read-history'
import { checkLinearizability } from './linearizability/linearizability'

describe.each([
  { folder: 'knossos/good', files: 113, verdict: 'linearizable' },
  { folder: 'knossos/bad', files: 7, verdict: 'illegal' },
])('the histories in $folder', ({ folder, files, verdict }) => {
  it('are all there', () => {
    expect(listVectors(folder)).toHaveLength(files)
  })

  it.each(listVectors(folder))(`%s is ${verdict}`, (path) => {
    expect(checkLinearizability(readHistory(readVector(path))).type).toBe(verdict)
  })
})
