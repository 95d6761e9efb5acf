import { statSync } from 'node:fs'

import { Option } from 'commander'

import { decodeStream } from '../../src/adapters/decode-text'
import { TraceJudge } from '../../src/judge/judge'
import { type Mapping, parseMapping } from '../../src/judge/mapping'
import { looksLikeTrace } from '../../src/judge/reader'
import { verdictJson, verdictLines } from '../../src/judge/report'
import type { Verdict } from '../../src/judge/verdict'
import { reasonOf } from '../../src/lib/reason-of'
import type { Command } from './command'
import { type Input, readChunks, readInput, reportEachFile } from './input'
import { openTrace } from './open-trace'

export const judge: Command<{ mapping?: string; open?: true }> = {
  name: 'judge',
  about: 'finds the first forbidden message in a trace of your own Raft',
  files: 'traces',
  takesLinks: false,
  options: [
    new Option('--mapping <file>', 'JSON that names fields with unusual spellings'),
    new Option('--open', 'show the trace in the page'),
  ],
  async run({ json, open, mapping: mappingFile }, files) {
    if (open && (files.length > 1 || files[0] === '-'))
      throw new Error('--open shows one trace, which must be in a file.')
    const mapping = mappingFile === undefined ? undefined : await readMapping(mappingFile)
    const judged: string[] = []
    const exitCode = await reportEachFile(files, { json }, async (file, { progress }) => {
      const verdict = await judgeFile(file, mapping, progress)
      judged.push(file)
      return {
        exitCode: exitCodes[verdict.result],
        lines: verdictLines(verdict),
        json: verdictJson(verdict),
      }
    })
    if (open && judged[0] !== undefined) await openTrace(judged[0], mapping?.json)
    return exitCode
  },
}

const exitCodes = { 'nothing forbidden': 0, forbidden: 1, 'cannot be judged': 2 } as const

/** Throws a sentence that begins with the file's name. */
export async function readMapping(file: string): Promise<Mapping> {
  try {
    return parseMapping(JSON.parse(await readInput(file)))
  } catch (error) {
    throw new Error(
      `${file}: ${error instanceof SyntaxError ? 'The mapping is not JSON: ' : ''}${reasonOf(error)}`,
    )
  }
}

async function judgeFile(
  file: string,
  mapping: Mapping | undefined,
  progress: Input['progress'],
): Promise<Verdict> {
  if (/^(https?:\/\/|#\/)/i.test(file))
    throw new Error('A trace must be a file. Give a link to a run to `replay`.')
  const traceJudge = new TraceJudge({ mapping })
  let beginning = ''
  let size: number | undefined
  let done = 0
  for await (const text of decodeStream(readChunks(file))) {
    if (beginning.length < 4096) {
      beginning += text
      if (/^\s*\{[^{]*"kind"\s*:\s*"raft-playground-run"/.test(beginning))
        throw new Error('This is a run of the playground, not a trace. Give it to `replay`.')
    }
    traceJudge.write(text)
    size ??= file === '-' ? 0 : statSync(file).size
    if (size > 0) progress('judging', Math.min(1, (done += text.length) / size))
  }
  const verdict = traceJudge.end()
  const isOtherFormat = verdict.read.messages === 0 && !looksLikeTrace(beginning)
  const hint = isOtherFormat ? otherFormats.find(([pattern]) => pattern.test(beginning)) : undefined
  if (hint !== undefined) throw new Error(hint[1])
  return verdict
}

const otherFormats: readonly (readonly [RegExp, string])[] = [
  [/:invoke\b|"invoke"/, 'This is a history of operations, not a trace. Give it to `check`.'],
  [/^cluster\s/m, 'This is a scenario, not a trace. Give it to `run`.'],
  [
    /raft-playground-run|#\/run\?/,
    'This is a run of the playground, not a trace. Give it to `replay`.',
  ],
  [/^(.‹|PK)\p{Cc}/u, 'This file is compressed. Unpack it first.'],
]
