import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

import { expect, it } from 'vitest'

import { judgeTrace } from './judge'
import { parseMapping } from './importer/mapping'
import { verdictJson } from './report'

const folder = process.env['CONFORMANCE_TRACES'] ?? ''
const read = (file: string): string => readFileSync(join(folder, file), 'utf8')

const recordings = JSON.parse(read('index.json')) as readonly {
  readonly file: string
  readonly mapping?: object
  readonly verdict: string | { rule: string; line: number; proof: number[] }
}[]

/** For recordings whose index describes the mapping only in words. */
const mappings: Readonly<Record<string, object>> = {
  'node-two-votes.jsonl': { entryTerm: 3 },
  'lab-enum-clean.jsonl': { success: { field: 'Err', yes: 1 } },
}

it('the index lists every recording', () => {
  const files = readdirSync(folder).filter((file) => file.endsWith('.jsonl'))
  expect(recordings.map(({ file }) => file).toSorted()).toEqual(files.toSorted())
})

it.each(recordings)('$file has its verdict', ({ file, verdict: expected, mapping }) => {
  const verdict = judgeTrace(read(file), parseMapping(mapping ?? mappings[file] ?? {}))
  expect(verdict.read.messages).toBeGreaterThan(0)
  expect(verdictJson(verdict)).toMatchObject(
    typeof expected === 'string'
      ? { result: expected }
      : { result: 'forbidden', rule: expected.rule, line: expected.line, proof: expected.proof },
  )
})

it.each(Object.entries(mappings))('%s cannot be judged without its mapping', (file, mapping) => {
  const { result, draftMapping } = judgeTrace(read(file))
  expect(result).toBe('cannot be judged')
  expect(Object.keys(draftMapping ?? {})).toEqual(Object.keys(mapping))
})
