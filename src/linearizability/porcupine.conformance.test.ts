import { describe, expect, it } from 'vitest'

import { readVector } from '../core/lib/testing/vectors'
import { readHistory } from './history-formats/read-history'
import { checkLinearizability } from './linearizability'

const textOf = (name: string) => readVector(`porcupine/${name}`)

const expected: {
  readonly histories: Readonly<
    Record<string, { readonly linearizable: boolean; readonly operations: number }>
  >
} = JSON.parse(textOf('expected.json'))

const rows = Object.entries(expected.histories).map(([name, facts]) => ({ name, ...facts }))

/** Porcupine's verdicts on the same histories. */
describe('histories of other stores', () => {
  it('are 102 of etcd, 23 of them linearizable, and 6 of a key-value store', () => {
    const ofEtcd = rows.filter(({ name }) => name.startsWith('jepsen/'))
    expect(ofEtcd).toHaveLength(102)
    expect(ofEtcd.filter(({ linearizable }) => linearizable)).toHaveLength(23)
    expect(rows).toHaveLength(108)
  })

  it.each(rows)('$name', ({ name, linearizable, operations }) => {
    const history = readHistory(textOf(name))
    // Porcupine counts a failed compare-and-set as an operation. For Jepsen, it did not happen.
    const failed = textOf(name).match(/:fail\s+:cas/g)?.length ?? 0
    expect(history.operations).toHaveLength(operations - failed)
    expect(checkLinearizability(history).type).toBe(linearizable ? 'linearizable' : 'illegal')
  })
})
