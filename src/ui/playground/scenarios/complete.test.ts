import { CompletionContext } from '@codemirror/autocomplete'
import { EditorState } from '@codemirror/state'
import { expect, it } from 'vitest'

import { complete } from './complete'

const before = 'cluster S1 S2\n'

function completionsAfter(typed: string, isExplicit = false) {
  const state = EditorState.create({ doc: before + typed })
  const found = complete(new CompletionContext(state, state.doc.length, isExplicit))
  return (
    found && { column: found.from - before.length, labels: found.options.map(({ label }) => label) }
  )
}

it('offers the servers after a keyword, from the column where one would begin', () => {
  expect(completionsAfter('crash ')).toEqual({ column: 6, labels: ['S1', 'S2'] })
})

it('lists all keywords on an empty line only if the user asks for them', () => {
  expect(completionsAfter('')).toBeNull()
  expect(completionsAfter('', true)?.labels).toContain('crash')
})
