import type { Program } from './protocol'

/** The innermost line of the learner's file in an error's stack. Null if the stack has none. */
export function codeLineOf(error: unknown, { first, last }: Program): number | null {
  const start = framesOf(first)[0]
  const end = framesOf(last)[0]
  if (start === undefined || end === undefined) return null
  const frame = framesOf(error).find(
    ({ file, line }) => file === start.file && line >= start.line && line < end.line,
  )
  return frame === undefined ? null : frame.line - start.line + 1
}

/** V8 writes `at name (file:line:column)` or `at file:line:column`. Firefox and WebKit write `name@file:line:column`. */
function framesOf(error: unknown): readonly { readonly file: string; readonly line: number }[] {
  const stack = error instanceof Error ? String(error.stack) : ''
  return stack.split('\n').flatMap((text) => {
    const [, file, line] = /(?:^|[\s(@])([^\s(@]*):(\d+):\d+\)?$/.exec(text) ?? []
    return file === undefined ? [] : [{ file, line: Number(line) }]
  })
}
