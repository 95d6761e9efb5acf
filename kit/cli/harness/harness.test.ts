import { chmodSync, mkdirSync } from 'node:fs'
import { basename, join } from 'node:path'

import { describe, expect, it } from 'vitest'

import { judgeTrace } from '../../../src/lab/judge/traces/judge'
import type { Message } from '../../../src/lab/judge/traces/trace'
import { createDice } from '../../../src/core/lib/dice'
import { emptyMap } from '../../../src/core/lib/persistent-map'
import { cli, tempFolder } from '../testing/cli'
import { Cluster } from './cluster'
import { Nemesis } from './nemesis'
import { Network } from './network'
import { lastExceptionIn } from './node-process'
import { checkReply, maelstromObjection, parseOutput, withId, type Body } from './protocol'
import { createRecorder, createRunFolder } from './recorder'
import { reportOf, type EndedRun } from './report'

const { folder, file } = tempFolder()
const test = (...args: readonly string[]) =>
  cli('test', '--out', folder, '--timeout', '200', ...args)

describe('arguments', () => {
  it.each([
    [[], "missing required argument 'program'"],
    [['--nodes', '1', 'x'], '--nodes takes a number from 2 to 9'],
    [['--faults', 'loss,kill', 'x'], 'not "kill"'],
    [['--out', file('taken', ''), 'x'], 'Choose another folder with --out'],
    [['--time', 'soon', '--', 'x', '--json'], '--time takes a number'],
  ])('refuses %j', async (args, error) => {
    expect(await test(...args)).toEqual({
      exitCode: 2,
      stdout: '',
      stderr: expect.stringContaining(error),
    })
  })

  it('a run gets the folder after the highest one', () => {
    const parent = join(folder, 'runs')
    mkdirSync(join(parent, '007'), { recursive: true })
    expect([1, 2].map(() => basename(createRunFolder(parent)))).toEqual(['008', '009'])
  })
})

describe.runIf(process.platform !== 'win32')("a node that doesn't start", () => {
  function script(name: string, text: string): string {
    chmodSync(file(name, text), 0o755)
    return join(folder, name)
  }

  it.each([
    ['There is no such program.', './missing'],
    ['as separate words', 'python3 node.py'],
    ['write ./package.json', 'package.json'],
    ['It is a folder.', folder],
    ['chmod +x', file('plain', '#!/bin/sh\n')],
    ['(CRLF)', script('crlf', '#!/bin/sh\r\n')],
    ['(CRLF)', script('env-crlf', '#!/usr/bin/env sh\r\n')],
    ["names /no/python, which doesn't exist", script('interpreter', '#!/no/python\n')],
    ['  | \\u001b[2Joops', script('dies', '#!/bin/sh\nprintf "\\033[2Joops" >&2; exit 3')],
  ])('%s', async (message, program) => {
    expect(await test('--', program)).toMatchObject({
      exitCode: 2,
      stdout: expect.stringContaining(message),
    })
  })
})

describe('protocol errors', () => {
  it.each([
    ['became leader', 'log to standard error'],
    ['{"a":1}{"a":2}', 'several messages on one line'],
    ['null', 'not a message'],
    ['{"src":"n1","dest":2,"body":{}}', 'not a message'],
    ['{"src":"n1","dest":"seq-kv","body":{}}', "Maelstrom's seq-kv service"],
    ['{"src":"n1","dest":"n0","body":{}}', 'neither a node nor a client'],
    ['{"ev":"apply"}', 'index'],
  ])('%s', (line, error) => {
    expect(() => parseOutput(line, ['n1'])).toThrow(error)
  })

  it.each([
    ['write', { type: 'write_ok' }, 'in_reply_to'],
    ['write', { type: 'ok', in_reply_to: 1 }, 'the type write_ok'],
    ['read', { type: 'read_ok', in_reply_to: 1 }, 'a value'],
    ['cas', { type: 'error', in_reply_to: 1 }, 'code'],
    ['init', { type: 'error', code: 13, in_reply_to: 1 }, 'the type init_ok'],
  ])('%s answered with %j', (type, reply, error) => {
    expect(() => checkReply(type, reply)).toThrow(error)
  })
})

describe("Maelstrom's rules", () => {
  const ok = { type: 'write_ok', in_reply_to: 1 }

  it.each([
    [{ id: 3, body: { ...ok, msg_id: 2 } }, null],
    [{ body: { type: 'error', code: 11, leader: 'n1' } }, null],
    [{ dest: 'n1', body: { ...ok, leader: 'n1' } }, null],
    [{ body: { ...ok, value: 1 } }, 'sent write_ok with the extra field "value"'],
    [{ body: { ...ok, msg_id: null } }, 'sent write_ok with a msg_id that is not a whole number'],
    [{ id: null }, 'sent an id that is not a whole number'],
    [{ time: 1 }, 'sent the field "time" beside src, dest and body'],
    [{ src: '' }, 'sent a src that is neither a node nor a client'],
  ])('%j', (change, objection) => {
    const message = { src: 'n1', dest: 'c1', body: ok, ...change }
    expect(maelstromObjection(message, ['n1', 'c1'], ['n1'])).toBe(objection)
  })

  it.each([
    ['{"body":{"id":9007199254740993}}', '{"id":7,"body":{"id":9007199254740993}}'],
    ['{"id":1,"body":{"n":9007199254740993}}', '{"body":{"n":9007199254740993},"id":7}'],
  ])('%s is delivered with one id', (line, delivered) => {
    expect(withId(line, 7)).toBe(delivered)
  })
})

describe('the network', () => {
  const vote: Message = { kind: 'RequestVoteReply', term: 1, voteGranted: true }

  function setUp() {
    const events: string[] = []
    const delivered: string[] = []
    const timers: (() => void)[] = []
    const network = new Network(['n1', 'n2', 'n3'], createDice(1, 'network'), {
      record(ev, { body }) {
        events.push(ev)
        return body === vote ? vote : null
      },
      deliver: ({ line }) => delivered.push(JSON.parse(line).name),
      schedule: (callback) => timers.push(callback),
    })
    const send = (src: string, dest: string, name = src + dest, body: Body = {}) =>
      network.send({ src, dest, line: JSON.stringify({ name }), body })
    return { network, events, delivered, timers, send }
  }

  it('a partition cuts both directions, but no client', () => {
    const { network, delivered, send } = setUp()
    network.partition(['n1'])
    send('n1', 'n2')
    send('n2', 'n1')
    send('n2', 'n3')
    send('c1', 'n1')
    network.heal()
    send('n3', 'n1')
    expect(delivered).toEqual(['n2n3', 'c1n1', 'n3n1'])
  })

  it('a paused node gets its messages when it resumes', () => {
    const { network, events, send } = setUp()
    network.pause('n1')
    send('n2', 'n1')
    network.resume('n1')
    expect(events).toEqual(['pause', 'send', 'resume', 'recv'])
  })

  it("duplicates Raft's messages, but no forwarded request", () => {
    const { network, delivered, timers, send } = setUp()
    network.faults = ['duplicate']
    send('n1', 'n2', 'vote', vote)
    for (let i = 0; i < 200; i++) send('n1', 'n2', 'forwarded')
    for (const timer of timers) timer()
    expect(delivered.slice(201)).toEqual(['vote'])
  })

  it('a crash ends the messages of the node and the replies to it, but not delayed requests', () => {
    const { network, delivered, send } = setUp()
    network.withhold(() => true)
    send('n1', 'n2', 'its own')
    send('n2', 'n1', 'reply', { in_reply_to: 1 })
    send('n2', 'n1', 'request')
    network.crash('n1')
    send('c1', 'n1', 'while down')
    network.boot('n1')
    send('n1', 'n2', 'new')
    expect(delivered).toEqual([])
    network.withhold(null)
    expect(delivered).toEqual(['request', 'new'])
  })

  it('loses and reorders messages, and records each delivery', () => {
    const { network, events, delivered, timers, send } = setUp()
    network.faults = ['loss', 'reorder']
    for (let i = 100; i < 600; i++) send('n1', 'n2', String(i))
    for (const timer of timers) timer()
    expect(network.counts.loss).toBeGreaterThan(0)
    expect(delivered).toHaveLength(500 - network.counts.loss)
    expect(delivered).not.toEqual(delivered.toSorted())
    expect(events.filter((ev) => ev === 'recv')).toHaveLength(delivered.length)
  })
})

it('faults aim at the leader of the highest term', () => {
  const nodes = ['n1', 'n2', 'n3']
  const recorder = createRecorder(createRunFolder(folder), nodes)
  const heartbeat = { prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 }
  recorder.record('start', { nodes })
  recorder.record('send', { id: 1, src: 'n2', dest: 'n3', body: { ...heartbeat, term: 2 } })
  recorder.record('send', { id: 2, src: 'n1', dest: 'n3', body: { ...heartbeat, term: 1 } })
  recorder.finish()
  expect(recorder.monitor.leader).toEqual({ node: 'n2', term: 2 })
})

it('the monitor reads the election timeout and what a run covered from its traffic', () => {
  const nodes = ['n1', 'n2', 'n3']
  const recorder = createRecorder(createRunFolder(folder), nodes)
  recorder.record('start', { nodes })
  let id = 0
  const pass = (t: number, src: string, dest: string, body: Body) => {
    recorder.record('send', { t, id: ++id, src, dest, body })
    recorder.record('recv', { t, id })
  }
  const heartbeat = { term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 }
  const request = { lastLogIndex: 0, lastLogTerm: 0 }
  for (const success of [false, true]) {
    pass(100, 'n1', 'n2', heartbeat)
    pass(100, 'n2', 'n1', { term: 1, success })
  }
  pass(800, 'n2', 'n1', { ...request, term: 2 })
  pass(850, 'n3', 'n1', { ...request, term: 2 })
  pass(1500, 'n2', 'n3', { ...request, term: 3 })
  pass(1600, 'n1', 'n2', { term: 2, voteGranted: true })
  recorder.finish()
  expect(recorder.monitor.coverage()).toEqual({
    contestedElections: 1,
    lateVotes: 1,
    repairedLogs: 1,
    electionTimeoutMs: 700,
  })
})

it.each([
  [3, [expect.stringContaining('was cut off, the majority acknowledged no write')]],
  [2, []],
])(
  'with %i nodes, a partition without a write warns only if a majority is left',
  async (size, warnings) => {
    const nodes = ['n1', 'n2', 'n3'].slice(0, size)
    const recorder = createRecorder(createRunFolder(folder), nodes)
    const options = { nodes, seed: 1, command: [], folder, timeoutSeconds: 1, isStrict: false }
    const cluster = new Cluster(options, recorder)
    // No process runs, no wait takes time, and the run ends with its first long partition.
    cluster.waitFor = () => Promise.resolve(true)
    cluster.network.heal = () => {
      if (cluster.network.counts.partition > 3) cluster.stop(null)
    }
    const plan = { seed: 1, faults: ['partition'], seconds: 600, maxSeconds: 600 } as const
    await new Nemesis(cluster, plan).run()
    recorder.finish()
    expect([...cluster.warnings]).toEqual(warnings)
  },
)

it.each([
  ['Exception in thread "main" java.lang.NullPointerException', true],
  ["KeyError: 'term'", true],
  ['Error: oops', true],
  ["raft.rb:3:in 'vote': undefined method for nil (NoMethodError)", true],
  ['panic: runtime error: index out of range', true],
  ["thread 'main' panicked at src/main.rs:2:5:", true],
  ['Sent {"type":"error","text":"RPCError: not a leader"}', false],
  ['replying with error 22', false],
])('%s is an exception: %s', (line, isException) => {
  expect(lastExceptionIn(`started\n${line}\r\n  at main\n`)).toBe(isException ? line : undefined)
})

describe('the result', () => {
  const unread = judgeTrace('{"ev":"start","nodes":["n1","n2"]}\n')
  const clean: EndedRun = {
    seed: 1,
    folder,
    problem: null,
    traffic: {
      ...unread,
      result: 'nothing forbidden',
      problems: [],
      read: { ...unread.read, leaders: 1 },
    },
    history: { initial: emptyMap(), operations: [] },
    search: { orders: [], wrong: [], undecided: [] },
    requests: 1,
    acknowledged: 1,
    requestedFaults: [],
    faults: { reorder: 0, loss: 0, partition: 0, pause: 0, duplicate: 0, restart: 0 },
    coverage: { contestedElections: 2, lateVotes: 3, repairedLogs: 4, electionTimeoutMs: null },
    warnings: [],
  }

  it('a pass that needs a compaction says so first', () => {
    const lostEntry = { node: 'n2', line: 9, text: 'n2 refuses entry 2 of term 1' }
    const { lines, exitCode } = reportOf({ ...clean, traffic: { ...clean.traffic, lostEntry } })
    expect(exitCode).toBe(0)
    expect(lines[0]).toContain('Passed: Nothing forbidden only if n2 has compacted its log')
  })

  it('a pass says what it covered, and which faults never happened', () => {
    const faults = { ...clean.faults, restart: 5, loss: 6 }
    const { lines } = reportOf({ ...clean, faults, requestedFaults: ['restart', 'pause'] })
    expect(lines).toEqual(
      expect.arrayContaining([
        'Faults: partitions 0, pauses 0, some lost messages. Seed 1.',
        'Covered: leaders 1, contested elections 2, late votes 3, repaired logs 4, restarts 5.',
        'Warning: The run had no pauses. Raise --time.',
        expect.stringContaining('never replaced'),
      ]),
    )
  })

  it.each<[Partial<EndedRun>, string]>([
    [{}, 'Passed: Nothing forbidden was sent in this run, and its history is linearizable.'],
    [
      { traffic: unread, problem: { kind: 'start', text: 'n1 died.\n  | oops' } },
      'No verdict: n1 died.',
    ],
    [{ traffic: unread, problem: { kind: 'node', text: 'n1 died.' } }, 'Failed: n1 died.'],
    [{ traffic: unread, problem: { kind: 'progress', text: 'No write.' } }, 'Failed: No write.'],
    [{ problem: { kind: 'interrupted', text: 'SIGINT.' } }, 'No verdict: SIGINT.'],
  ])('ending %# comes first and last, without advice on mappings', (change, verdict) => {
    const { lines } = reportOf({ ...clean, ...change })
    expect([lines[0], lines.at(-1)?.split('\n')[0]]).toEqual([verdict, verdict])
    expect(lines.join()).not.toContain('mapping')
  })

  it('warns of far more leaders than faults', () => {
    const traffic = { ...clean.traffic, read: { ...unread.read, leaders: 40 } }
    expect(reportOf({ ...clean, traffic }).lines.at(-2)).toContain("don't explain 40 leaders")
  })

  it('says how to judge an unread trace again', () => {
    const traffic = { ...clean.traffic, result: 'cannot be judged' } as const
    expect(reportOf({ ...clean, folder: 'runs', traffic }).lines.join()).toContain(
      `judge --mapping FILE ${join('runs', 'trace.jsonl')}`,
    )
  })

  it('suggests --no-snapshots if only compaction excuses a refusal', () => {
    const traffic = { ...clean.traffic, remarks: [{ name: 'maybe-compacted', text: '' }] }
    expect(reportOf({ ...clean, traffic }).lines.at(-2)).toContain('--no-snapshots')
  })

  it.each<[string, Partial<EndedRun>, number]>([
    ['both checks decided', {}, 0],
    ['unreadable traffic', { traffic: { ...clean.traffic, result: 'cannot be judged' } }, 2],
    ['no leader seen', { traffic: { ...clean.traffic, read: unread.read } }, 2],
    ['an undecided search', { search: { ...clean.search, undecided: ['0'] } }, 2],
    ['an unread answer', { history: { ...clean.history, unread: 'line 3 has…' } }, 2],
    [
      'delays, but no partition yet',
      { requestedFaults: ['reorder', 'partition'], faults: { ...clean.faults, reorder: 9 } },
      2,
    ],
    ['a full trace', { problem: { kind: 'trace', text: '' } }, 2],
    ['no progress', { problem: { kind: 'progress', text: '' } }, 1],
  ])('%s', (_, change, exitCode) => {
    expect(reportOf({ ...clean, ...change }).exitCode).toBe(exitCode)
  })
})
