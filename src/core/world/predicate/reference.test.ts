import { readFileSync } from 'node:fs'

import { expect, it } from 'vitest'

import { parsePredicate } from './predicate-parse'
import { clusterFields, serverFields, type StateField } from './state-fields'

const path = 'docs/reference/scenarios.md'
const document = readFileSync(path, 'utf8')

const fields: readonly (readonly [string, StateField])[] = [
  ...Object.entries(serverFields)
    .filter(([, { kind }]) => kind !== 'servers')
    .map(
      ([name, field]) =>
        [
          `S1.${name}${field.argument ? { peer: '.S2', key: '.x', index: '.2' }[field.argument] : ''}`,
          field,
        ] as const,
    ),
  ...Object.entries(clusterFields),
]

it('the reference lists every field', () => {
  const isListed = (name: string) => new RegExp(`\`${name}[=\`]`).test(document)
  expect(fields.filter(([name]) => !isListed(name))).toEqual([])
})

const examples = (/```condition\n([^`]*)\n```/.exec(document)?.[1] ?? '').split('\n')

it.each([...examples, ...fields.map(([name]) => `${name} == ${name}`)])('%s parses', (text) => {
  expect(parsePredicate(text)).toMatchObject({ type: 'parsed' })
})
