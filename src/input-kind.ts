import { fragmentIn, linkQuery } from './route'

/** What each kind of input is, and what to do with it. */
const kinds = {
  run: 'This is a recorded run of the playground. Give it to `replay`.',
  scenario: 'This is a scenario. Give it to `run`.',
  history: 'This is a history of client operations. Give it to `check`.',
  trace: "This is a trace of a Raft's messages. Give it to `judge`.",
  results:
    "This is Jepsen's results.edn, which holds its verdict. Use the history.edn or history.txt beside it.",
  binary:
    'This is not a text file. Histories, traces, scenarios and recorded runs are text, which may be compressed with gzip.',
  empty: 'This file is empty.',
} as const

export type InputKind = keyof typeof kinds | 'unknown'

/** How many characters at the beginning of a text decide its kind. */
export const sniffLength = 1_000_000

/**
 * What a text is meant to be. It may still be malformed. Runs and scenarios may be links, and a run may be a
 * picture. A trace may have other output around its events, or be inside the strings of `go test -json`.
 */
export function kindOfInput(text: string): InputKind {
  const head = text.slice(0, sniffLength).trimStart()
  if (head === '') return text.trim() === '' ? 'empty' : 'unknown'
  const fragment = fragmentIn(head)
  if (fragment !== undefined)
    return linkQuery('run', fragment.toLowerCase()) === null ? 'scenario' : 'run'
  if (/^<(\?xml|svg|!--|!doctype svg)/i.test(head)) return 'run'
  if (/^(\/\/.*\s+)?\{/.test(head) && /"kind"\s*:\s*"raft-playground-run"/.test(head)) return 'run'
  if (/^\{:(?!(process|type|f|value|index|time)\s)/.test(head) && /:valid\?\s/.test(head))
    return 'results'
  return kindOfLines(head)
}

/** Why a command that reads only `accepted` refuses this input. Null if it should try to read it. */
export function wrongInput(kind: InputKind, accepted: readonly InputKind[]): string | null {
  return kind === 'unknown' || accepted.includes(kind) ? null : kinds[kind]
}

const event =
  /(^|[{,])\s{0,80}\\?["']ev\\?["']\s*:\s*\\?["'](start|send|recv|boot|crash|apply)\\?["']/i
const invocation = /"invokedAt"\s*:|"type"\s*:\s*":?invoke"|[\s[]:invoke[\s,}]/i

/** Values and comments may hold any text, so the first line that shows a kind decides. */
function kindOfLines(head: string): InputKind {
  const lines = head.split(/[\r\n]+/).map((line) => line.trim())
  const hasCluster = lines.some((line) => /^cluster\s/i.test(line))
  for (const line of lines) {
    if (hasCluster && /^(#|[a-z]+\s)/.test(line)) continue
    if (invocation.test(line)) return 'history'
    if (event.test(line)) return 'trace'
  }
  if (hasCluster) return 'scenario'
  // Colours in a log begin with a control character and a bracket.
  if (/(?!\s)\p{Cc}(?!\[)/u.test(head.slice(0, 200))) return 'binary'
  const isHistory = /"process"\s*:|:(process|ok|nemesis)\s|\sjepsen\.\w+|^\[\s*\]\s*$/.test(head)
  return isHistory ? 'history' : 'unknown'
}
