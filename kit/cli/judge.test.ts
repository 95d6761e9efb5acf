import { readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'

import { expect, it } from 'vitest'

import { explainHistory } from '../../src/linearizability/explain-history'
import { inSlices } from '../../src/runtime/recording/in-slices'
import { readTrace } from '../../src/lab/judge/trace-run/read-trace'
import { rules } from '../../src/lab/judge/traces/rule-table'
import { spellings } from '../../src/lab/judge/traces/importer/spellings'
import { replicated } from '../../src/lab/judge/traces/testing/trace-builder'
import { cli, tempFolder } from './testing/cli'

const { file } = tempFolder()
const clean = replicated().text()
const twoVotes = replicated()
twoVotes.grant(twoVotes.stand('c', 'b', 1))
const reference = ['traces', 'verdicts', 'mappings']
  .map((page) => readFileSync(new URL(`../../docs/reference/${page}.md`, import.meta.url), 'utf8'))
  .join('\n')

it('prints the finding with its proof, and exits with 1', async () => {
  const path = file('votes.jsonl', Buffer.from(`\ufeff${twoVotes.text()}`, 'utf16le'))
  const { exitCode, stdout } = await cli('judge', path)
  expect(exitCode).toBe(1)
  expect(stdout).toMatchInlineSnapshot(`
    "Forbidden at line 12: b votes for c in term 1, after voting for a.

    Rule two-votes (§5.2): A server votes for at most one candidate in a term.
    Proof:
      line  4: b votes for a in term 1.
    Usual cause: votedFor is cleared although the term stays the same, for example when a candidate steps down. Or it is not saved before the reply, or not set when the server stands.
    Lesson: #/learn/lost-vote in the playground

    Read: 13 lines, 6 Raft messages, 3 servers, 1 term with a leader.
    Not applied (no reply has a matchIndex): acks-too-much.
    Not applied (the trace has no apply lines): applies-out-of-order, applies-differently, applies-uncommitted, applies-wrong-entry."
  `)
  expect(JSON.parse((await cli('judge', '--json', path)).stdout)).toMatchObject({
    result: 'forbidden',
    rule: 'two-votes',
    line: 12,
    proof: [4],
  })
})

it('exits with 2 until a mapping makes the replies readable', async () => {
  const path = file('fits.jsonl', clean.replace('success', 'fits'))
  expect(await cli('judge', path)).toMatchObject({
    exitCode: 2,
    stdout: expect.stringContaining('{"success":"<fits>"}'),
  })
  expect(
    await cli('judge', path, '--mapping', file('good.json', '\ufeff{"success":"fits"}')),
  ).toMatchObject({
    exitCode: 0,
    stdout: expect.stringMatching(/^Nothing forbidden[^]*4 Raft messages/),
  })
  expect(await cli('judge', path, '--mapping', file('bad.json', '{success'))).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('bad.json: The mapping is not JSON'),
  })
})

/** A write is acknowledged, and then a read at another server misses it. */
function staleRead(reader = 'c2'): string {
  const t = replicated()
  t.send('c1', 'a', { type: 'write', msg_id: 1, key: 0, value: 7 })
  t.send('a', 'c1', { type: 'write_ok', in_reply_to: 1 })
  t.send(reader, 'c', { type: 'read', msg_id: 1, key: 0 })
  t.send('c', reader, { type: 'error', code: 20, in_reply_to: 1 })
  return t.text()
}

it("begins with the page's sentence about a stale read, also in a compressed file", async () => {
  const text = staleRead('c2\nNothing forbidden').replace('"code":20', '"code":"20"')
  const { sentence } = explainHistory((await inSlices(readTrace(text))).clients)
  const path = file('stale.jsonl.gz', gzipSync(text))
  const { exitCode, stdout } = await cli('judge', path)
  expect(exitCode).toBe(1)
  expect(sentence).toContain('is absent (line 16)')
  expect(stdout.split('\n')[0]).toBe(
    `Not linearizable, unless lines are missing (the ids jump at line 4) or out of order: ${sentence}`,
  )
  expect(JSON.parse((await cli('judge', '--json', path)).stdout)).toMatchObject({
    result: 'not linearizable',
    clients: { verdict: 'illegal', sentence },
  })
})

it.each([
  ['a write that it cannot read', '"type":"write"', '"type":"put"', /^Not known: line 10/],
  [
    'joined logs',
    /"id":1[24],"src"/g,
    (id: string) => `"t":${id.includes('2') ? 9 : 1},${id}`,
    /^Not known: at line 14/,
  ],
])('does not accuse the clients after %s', async (_, from, to, stdout) => {
  const text = staleRead().replaceAll(from, typeof to === 'string' ? () => to : to)
  expect(await cli('judge', file('clients.jsonl', text))).toMatchObject({
    exitCode: 2,
    stdout: expect.stringMatching(stdout),
  })
})

it.each([
  ['check', 'judge', clean],
  ['replay', 'judge', clean],
  ['judge', 'check', '{:process 0, :type :invoke, :f :read}'],
  ['judge', 'replay', '{"kind":"raft-playground-run"}'],
  ['judge', 'run', 'cluster S1 S2 S3'],
])('%s points to %s', async (command, other, text) => {
  expect(await cli(command, file('input', text))).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining(`Give it to \`${other}\``),
  })
})

it('the reference has every rule and spelling', () => {
  const words = [...Object.keys(rules), ...Object.entries(spellings).flat().join(' ').split(' ')]
  expect(
    words.filter((word) => !reference.toLowerCase().includes(`\`${word.toLowerCase()}\``)),
  ).toEqual([])
})

it('a pass names what it could not check', async () => {
  const { exitCode, stdout } = await cli('judge', file('pass.jsonl', clean))
  expect(exitCode).toBe(0)
  expect(stdout).toMatch(/^Not checked: timers.*commitIndex.*saves before it sends/m)
  expect(stdout).toMatch(/^Clients: .*stale reads.* not checked/m)
})
