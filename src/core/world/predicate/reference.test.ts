import { readFileSync, writeFileSync } from 'node:fs'

import { expect, it } from 'vitest'

import { withSection } from '../../lib/testing/generated-section'
import { parsePredicate } from './predicate-parse'
import { clusterFields, serverFields, type StateField } from './state-fields'

const path = 'docs/reference/conditions.md'
const document = readFileSync(path, 'utf8')

const fields: readonly (readonly [string, StateField])[] = [
  ...Object.entries(serverFields)
    .filter(([, { kind }]) => kind !== 'servers')
    .map(
      ([name, field]) =>
        [
          `S1.${name}${field.argument ? { peer: '.S2', key: '.x' }[field.argument] : ''}`,
          field,
        ] as const,
    ),
  ...Object.entries(clusterFields),
]

it('the reference lists every field; `UPDATE=1` writes it', () => {
  const items = fields.map(
    ([name, { about, aliases }]) =>
      `- \`${name}\`: ${about}${aliases ? `; also \`${aliases.join('`, `')}\`` : ''}`,
  )
  const expected = withSection(document, 'fields', items.join('\n'))
  if (process.env['UPDATE'] === '1') writeFileSync(path, expected)
  expect(readFileSync(path, 'utf8')).toBe(expected)
})

const examples = (/```condition\n([^`]*)\n```/.exec(document)?.[1] ?? '').split('\n')

it.each([...examples, ...fields.map(([name]) => `${name} == ${name}`)])('%s parses', (text) => {
  expect(parsePredicate(text)).toMatchObject({ type: 'parsed' })
})
