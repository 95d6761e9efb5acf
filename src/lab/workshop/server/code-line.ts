import type { Program } from '../protocol'

/** The lines of the learner's file in an error's stack, the innermost first. */
export function codeLinesOf(error: unknown, { first, last }: Program): readonly number[] {
  const start = framesOf(first)[0]
  const end = framesOf(last)[0]
  if (start === undefined || end === undefined) return []
  return framesOf(error)
    .filter(({ file, line }) => file === start.file && line >= start.line && line < end.line)
    .map(({ line }) => line - start.line + 1)
}

/** V8 writes `at name (file:line:column)` or `at file:line:column`. Firefox and WebKit write `name@file:line:column`. */
function framesOf(error: unknown): readonly { readonly file: string; readonly line: number }[] {
  const stack = error instanceof Error ? String(error.stack) : ''
  return stack.split('\n').flatMap((text) => {
    const [, file, line] = /(?:^|[\s(@])([^\s(@]*):(\d+):\d+\)?$/.exec(text) ?? []
    return file === undefined ? [] : [{ file, line: Number(line) }]
  })
}
