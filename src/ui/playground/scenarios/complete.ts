import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete'

import { completionsOf } from '../../../runtime/scenario/language/completion'

/** Words that can stand at the caret, as the parser says. */
export function complete({ state, pos, explicit }: CompletionContext): CompletionResult | null {
  const line = state.doc.lineAt(pos)
  const typed = state.doc.sliceString(line.from, pos)
  // All keywords are listed only if the user asks for them (Ctrl Space).
  if (typed.trim() === '' && !explicit) return null
  const found = completionsOf(state.doc.sliceString(0, line.from), typed)
  if (found.length === 0) return null
  const start = Math.min(...found.map(({ column }) => column)) - 1
  const options = found.flatMap(({ column, choices }) =>
    choices.map(({ text, means }) => {
      return { label: typed.slice(start, column - 1) + text, detail: means }
    }),
  )
  return { from: line.from + start, options }
}
