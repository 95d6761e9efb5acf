import { statSync } from 'node:fs'

import { Option } from 'commander'

import { decodeStream } from '../../src/runtime/adapters/decode-text'
import {
  type ExplainedHistory,
  explainHistory,
  headlineOf,
} from '../../src/linearizability/explain-history'
import type { History } from '../../src/linearizability/history'
import { TraceClients } from '../../src/lab/judge/trace-run/trace-clients'
import { hasNoHistory, noHistory, resultOf } from '../../src/lab/judge/trace-run/trace-result'
import { TraceJudge } from '../../src/lab/judge/traces/judge'
import { type Mapping, parseMapping } from '../../src/lab/judge/traces/importer/mapping'
import { verdictJson, verdictLines } from '../../src/lab/judge/traces/report'
import type { Verdict } from '../../src/lab/judge/traces/verdict'
import { kindOfInput, sniffLength, wrongInput } from '../../src/input-kind'
import { CannotJudge } from '../../src/core/lib/cannot-judge'
import { printable } from '../../src/core/lib/printable'
import { reasonOf } from '../../src/core/lib/reason-of'
import { isAddress } from '../../src/route'
import type { Command } from './command'
import { type Input, readChunks, readInput, type Report, reportEachFile } from './input'
import { hasRoomToSearch, isHeapFull, needsMoreMemory } from './memory'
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
      const { verdict, clients } = await judgeFile(file, mapping, progress)
      judged.push(file)
      return reportOf(verdict, checkClients(clients, progress))
    })
    if (open && judged[0] !== undefined) await openTrace(judged[0], mapping?.json)
    return exitCode
  },
}

const exitCodes = {
  'nothing forbidden': 0,
  forbidden: 1,
  'not linearizable': 1,
  'cannot be judged': 2,
} as const

/** `clients` is null if their history did not fit into memory. */
function checkClients(clients: History | null, progress: Input['progress']): ExplainedHistory {
  if (clients !== null && hasNoHistory(clients)) return noHistory
  if (clients !== null && hasRoomToSearch(clients))
    return explainHistory(clients, (used) => progress('searching', used))
  const sentence = `Not known: the clients' history ${needsMoreMemory()}`
  return { ...noHistory, verdict: 'unknown', sentence }
}

const noClients =
  'Clients: The trace has no messages of clients, so stale reads and repeated commands were not checked.'

/** What decides the result comes first. */
function reportOf(verdict: Verdict, history: ExplainedHistory): Report {
  const result = resultOf(verdict.result, history.verdict)
  const { sentence, notes = [], assumes = [] } = history
  const said = headlineOf(history) + sentence
  const traffic = verdictLines(verdict)
  const hasClients = history !== noHistory || "clients' messages" in verdict.skipped
  const withoutClients = result === 'nothing forbidden' ? [noClients] : []
  const lines =
    result === verdict.result
      ? [...traffic, ...(hasClients ? [`Clients: ${said}`, ...notes] : withoutClients)]
      : [said, ...notes, '', `Between the servers: ${traffic[0]}`, ...traffic.slice(1)]
  const clients = { verdict: history.verdict, sentence, notes, assumes }
  return {
    exitCode: exitCodes[result],
    lines,
    json: {
      ...verdictJson(verdict),
      result,
      assumes: verdict.finding?.assumes ?? assumes,
      clients,
    },
  }
}

/** Throws a sentence that begins with the file's name. */
export async function readMapping(file: string): Promise<Mapping> {
  try {
    return parseMapping(JSON.parse(await readInput(file)))
  } catch (error) {
    throw new Error(
      `${printable(file)}: ${error instanceof SyntaxError ? 'The mapping is not JSON: ' : ''}${printable(reasonOf(error), 2000)}`,
    )
  }
}

async function judgeFile(
  file: string,
  mapping: Mapping | undefined,
  progress: Input['progress'],
): Promise<{ readonly verdict: Verdict; readonly clients: History | null }> {
  if (isAddress(file)) throw new Error('A trace must be a file. Give a link to a run to `replay`.')
  let events = 0
  let clients = new TraceClients() as TraceClients | null
  const traceJudge = new TraceJudge({
    mapping,
    onEvent: (event, knowledge) => clients?.take(event, knowledge, ++events),
  })
  let beginning = ''
  let size: number | undefined
  let done = 0
  // The progress counts the file's own bytes, because the text of a gzip file is longer.
  async function* chunks(): AsyncGenerator<Buffer> {
    for await (const chunk of readChunks(file)) {
      done += chunk.length
      yield chunk
    }
  }
  for await (const text of decodeStream(chunks(), Infinity)) {
    // A run is one long line, which would reach the limit before it could be named.
    if (beginning === '' && kindOfInput(text) === 'run') refuseOtherKind(text)
    if (beginning.length < sniffLength) beginning += text
    traceJudge.write(text)
    if (isHeapFull()) {
      if (clients === null || clients.isEmpty) throw tooLarge(traceJudge.lines)
      // Without the clients' history, there may still be room to find a forbidden message.
      clients = null
    }
    size ??= file === '-' ? 0 : statSync(file).size
    if (size > 0) progress('judging', Math.min(1, done / size))
  }
  const verdict = traceJudge.end()
  if (verdict.read.messages === 0) refuseOtherKind(beginning)
  return { verdict, clients: clients?.history(verdict) ?? null }
}

function tooLarge(line: number): CannotJudge {
  const advice = 'The lines before this one can be judged alone.'
  return new CannotJudge(line, `The run up to here ${needsMoreMemory()} ${advice}`)
}

function refuseOtherKind(beginning: string): void {
  const refusal = wrongInput(kindOfInput(beginning), ['trace'])
  if (refusal !== null) throw new Error(refusal)
}
