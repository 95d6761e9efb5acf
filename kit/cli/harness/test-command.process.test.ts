import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'

import { build } from 'vite'
import { beforeAll, describe, it } from 'vitest'

import { scriptText } from '../../../scripts/script-text.mjs'
import { tempFolder } from '../testing/cli'
import { Cluster } from './cluster'
import { runPhases } from './phases'
import { createRecorder, createRunFolder } from './recorder'
import { centralStore, scriptedNode } from './testing/scripted-node'

const { folder, file } = tempFolder()
const node = process.execPath
const program = join(folder, 'package', 'cli.mjs')
const example = resolve('examples/maelstrom-node/node.mjs')

beforeAll(async () => {
  mkdirSync(join(folder, 'dist'))
  await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    plugins: [scriptText()],
    ssr: { noExternal: true },
    build: {
      ssr: 'kit/cli/main.ts',
      outDir: join(folder, 'package'),
      rolldownOptions: { output: { entryFileNames: 'cli.mjs', codeSplitting: false } },
    },
  })
})

function start(...args: readonly string[]) {
  const child = spawn(node, [program, ...args], { env: { ...process.env, BROWSER: 'none' } })
  const output = { stdout: '', stderr: '' }
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => (output.stdout += chunk))
  child.stderr.setEncoding('utf8').on('data', (chunk: string) => (output.stderr += chunk))
  const ended = once(child, 'close')
  const result = () => ended.then(([exitCode]) => ({ exitCode, ...JSON.parse(output.stdout) }))
  return { child, output, ended, result }
}

/** The run goes on until something ends it, unless the flags have a `--time`. */
function startTest(flags: string, command: readonly string[]) {
  const out = mkdtempSync(join(folder, 'run-'))
  const args = `--json --nodes 3 --time 250 --timeout 250 ${flags}`.trim().split(' ')
  const saved = (name: string) => join(out, '001', name)
  return { ...start('test', '--out', out, ...args, '--', ...command), saved }
}

/** The command of the example node with one piece of its adapter or of its Raft replaced. */
function mutant(name: string, original: string, replacement: string): readonly string[] {
  const sources = [example, join(example, '../raft.js')].map((path) => readFileSync(path, 'utf8'))
  if (!sources.join().includes(original)) throw new Error(`The example has no ${original}`)
  const changed = sources.map((source) => source.replace(original, replacement))
  return [node, ...changed.map((source, i) => file(`${name}-${i}.mjs`, source))]
}

describe.concurrent('elections and restarts', () => {
  it.for([
    ['old-votes', "'candidate' || request.term !== currentTerm", "'candidate'", /leads-unelected/],
    ['longer-log', 'lastLogTerm - log.at(-1).term || ', '', /stale-log|lacks-committed/],
  ] as const)('catches %s', async ([name, original, replacement, rule], { expect }) => {
    const run = startTest('--faults reorder,partition', mutant(name, original, replacement))
    expect(await run.result()).toMatchObject({
      exitCode: 1,
      traffic: { rule: expect.stringMatching(rule) },
    })
  })

  it('catches a node that forgets everything in a restart', async ({ expect }) => {
    const forgetful = mutant('no-disk', 'process.env.RAFT_DATA_DIR &&', 'false &&')
    expect(await startTest('--faults restart --no-snapshots', forgetful).result()).toMatchObject({
      exitCode: 1,
      warnings: expect.arrayContaining([expect.stringContaining('nothing in RAFT_DATA_DIR')]),
    })
  })

  it('passes the example with restarts and duplicates, as Maelstrom would', async ({ expect }) => {
    const run = startTest('--time 5 --faults duplicate,restart --maelstrom --no-snapshots', [
      node,
      example,
    ])
    const { exitCode, faults } = await run.result()
    expect(exitCode).toBe(0)
    expect(Math.min(faults.restart, faults.duplicate)).toBeGreaterThan(0)
    expect(readFileSync(run.saved('n0.data/journal.jsonl'), 'utf8')).toContain('votedFor')
  })

  it.for([
    ['', 0],
    ['--maelstrom', 1],
  ] as const)('an extra field in an answer, with "%s"', async ([flag, exitCode], { expect }) => {
    const chatty = mutant(`chatty${flag}`, '`${type}_ok` }', '`${type}_ok`, leader: me }')
    const result = await startTest(`--time 1 --faults none ${flag}`, chatty).result()
    expect(result.exitCode).toBe(exitCode)
    expect([result.reason, ...result.warnings].join()).toContain('extra field "leader"')
  })
})

describe.concurrent('verdicts', () => {
  it('catches a node that cuts its log at every AppendEntries', async ({ expect }) => {
    const run = startTest('--faults reorder --no-snapshots', [node, example, '--always-truncate'])
    const { exitCode, traffic } = await run.result()
    expect(exitCode).toBe(1)
    // On a busy machine, an election may show the loss first.
    expect(['forgets-entries', 'vote-for-stale-log', 'leader-lacks-committed']).toContain(
      traffic.rule,
    )
    expect(await start('judge', '--json', run.saved('trace.jsonl')).result()).toMatchObject(traffic)
  })

  it('passes the repaired node, and judge and check agree', async ({ expect }) => {
    const run = startTest('--time 4 --no-snapshots', [node, example])
    const result = await run.result()
    expect(result).toMatchObject({ exitCode: 0, result: 'passed' })
    expect(result.traffic.read.applies).toBeGreaterThan(0)
    expect(await start('judge', '--json', run.saved('trace.jsonl')).result()).toMatchObject(
      result.traffic,
    )
    const checked = await start('check', '--json', run.saved('history.json')).result()
    expect(checked.type).toBe('linearizable')
    expect(checked.answered).toBeGreaterThanOrEqual(result.acknowledged)
    const logs = ['n1', 'n2', 'n3'].map((name) => readFileSync(run.saved(`${name}.log`), 'utf8'))
    expect(logs.join()).toContain('leads term')
  })

  it('passes our lin-kv, and reads its batches', async ({ expect }) => {
    const result = await startTest('--time 4', [
      node,
      program,
      'lin-kv',
      '--election-timeout',
      '500',
    ]).result()
    expect(result).toMatchObject({ exitCode: 0, result: 'passed' })
    expect(result.traffic.read.committed).toBeGreaterThan(0)
  })

  it('a linearizable store without Raft is no pass, and gets no faults', async ({ expect }) => {
    expect(await startTest('--nodes 2', scriptedNode(centralStore)).result()).toMatchObject({
      exitCode: 2,
      traffic: { result: 'cannot be judged' },
      faults: { partition: 0 },
      warnings: expect.arrayContaining([expect.stringContaining('No cas succeeded')]),
      linearizability: { type: 'linearizable' },
    })
  })

  it('a store that forgets its writes fails', async ({ expect }) => {
    const forgetful = scriptedNode("reply({ type: body.type + '_ok', value: null })")
    expect(await startTest('--time 1 --nodes 2', forgetful).result()).toMatchObject({
      exitCode: 1,
      linearizability: { type: 'illegal' },
    })
  })

  it('a node gets no message before it has answered init', async ({ expect }) => {
    const eager = `
      const send = (dest, body) => console.log(JSON.stringify({ src: '', dest, body }))
      require('readline').createInterface(process.stdin).on('line', (line) => {
        const { type, node_id } = JSON.parse(line).body
        if (type !== 'init') process.exit()
        if (node_id !== 'n1') return
        send('n1', { type: 'early' })
        send('c0', { type: 'init_ok', in_reply_to: 1 })
      })`
    const run = startTest('--nodes 2', [node, '-e', eager])
    await run.ended
    expect(readFileSync(run.saved('trace.jsonl'), 'utf8')).toMatch(/"early".*\n.*"init_ok"/)
  })

  it('--open serves the trace on loopback', async ({ expect, onTestFinished }) => {
    const run = startTest('--open --nodes 2', scriptedNode('process.exit()'))
    onTestFinished(() => void run.child.kill())
    const address = /(http:\/\/127\.0\.0\.1:\d+\/)#\/trace\?file=(\S+)\n/
    await expect.poll(() => run.output.stderr).toMatch(address)
    const [, site = '', file = ''] = address.exec(run.output.stderr) ?? []
    const response = await fetch(site + decodeURIComponent(file))
    expect(await response.text()).toBe(readFileSync(run.saved('trace.jsonl'), 'utf8'))
  })
})

it('serve survives bad ranges, and a file that has vanished', async ({
  expect,
  onTestFinished,
}) => {
  for (const name of ['digits.txt', 'gone.txt'])
    writeFileSync(join(folder, 'dist', name), '0123456789')
  const server = start('serve', '--json', '--port', '0', '--host', '127.0.0.1')
  onTestFinished(() => void server.child.kill())
  await expect.poll(() => server.output.stdout).toContain('\n')
  const { address } = JSON.parse(server.output.stdout)
  const get = async (path: string, range: string) => {
    const response = await fetch(address + path, { headers: { range } })
    return `${response.status} ${await response.text()}`
  }
  for (const range of ['bytes=5-2', 'bytes=-3', 'bytes=0-0', 'bytes=1-2,4-5', 'bytes=2--4', 'x'])
    expect(await get('digits.txt', range)).toBe('200 0123456789')
  expect(await get('digits.txt', 'bytes=99-')).toBe('416 ')
  expect(await get('%E0%A4%A', '')).toMatch(/^404/)
  rmSync(join(folder, 'dist', 'gone.txt'))
  await expect(get('gone.txt', '')).rejects.toThrow('fetch failed')
  expect(await get('digits.txt', 'bytes=2-4')).toBe('206 234')
})

describe.concurrent('the first line', () => {
  const stalls = (action: string) => `
    if (body.type !== 'write') return
    if (!store.hasWritten) reply({ type: 'write_ok' })
    store.hasWritten = true
    ${action}`

  it.for([
    [
      /^Failed: Not linearizable: .* read /,
      "reply(body.type === 'cas' ? { type: 'error', code: 11 } : { type: body.type + '_ok', value: null })",
      false,
    ],
    [/^Failed: n\d exited with code 1\..* has "Error: oops"/, "throw new Error('oops')", false],
    [/^Failed: After .* n\d\.log has "KeyError: 7"/, stalls("console.error('KeyError: 7')"), false],
    [/^No verdict: This trace cannot be judged/, centralStore, true],
  ] as const)('is %s', async ([first, script, needsMapping], { expect }) => {
    const run = start(
      'test',
      '--out',
      folder,
      '--nodes',
      '2',
      '--timeout',
      '250',
      '--',
      ...scriptedNode(script),
    )
    await run.ended
    expect(run.output.stdout).toMatch(first)
    expect(run.output.stdout.includes('--mapping')).toBe(needsMapping)
  })
})

describe.concurrent('a node that misbehaves', () => {
  it.for([
    ['exited with code 1', "throw new Error('oops')"],
    ['not JSON', "console.log('hello')"],
    ['more than 4 MB', "process.stdout.write('x'.repeat(5e6))"],
    ['floods its standard output', "process.stdout.write('\\n'.repeat(1e6))"],
  ] as const)('%s', async ([message, script], { expect }) => {
    expect(await startTest('--nodes 2', scriptedNode(script)).result()).toMatchObject({
      exitCode: 1,
      reason: expect.stringContaining(message),
    })
  })

  it('unread input ends the run, and its sender is named', async ({ expect }) => {
    const script = `
      if (self === 'n2') return process.stdin.pause(), setInterval(() => {}, 1000)
      for (let i = 0; i < 20; i++) send('n2', { padding: 'x'.repeat(1e6) })`
    expect(await startTest('--nodes 2', scriptedNode(script)).result()).toMatchObject({
      exitCode: 1,
      reason: expect.stringContaining("n2 doesn't read its standard input"),
      warnings: [expect.stringContaining('n1 printed')],
    })
  })

  it('a flood on standard error is cut off', async ({ expect }) => {
    const flood =
      "if (src === 'c1') process.stderr.write(Buffer.alloc(55e6, 'x'), () => process.exit())"
    const run = startTest('--nodes 2', scriptedNode(flood))
    expect((await run.result()).warnings).toEqual([expect.stringContaining('n1 flooded')])
    expect(statSync(run.saved('n1.log')).size).toBe(50e6)
  })

  it.for([
    ['init_ok', "n1 didn't answer init"],
    ['the first write', 'No write was acknowledged'],
    ['recovery', 'After the faults had ended, no write'],
  ] as const)('silence instead of %s', async ([phase, message], { expect }) => {
    const [nodes, out] = [['n1', 'n2'], createRunFolder(folder)]
    const command = scriptedNode(centralStore)
    const options = { nodes, seed: 1, command, folder: out, timeoutSeconds: 250, isStrict: false }
    const cluster = new Cluster(options, createRecorder(out, nodes))
    const waitFor = cluster.waitFor.bind(cluster)
    // Only the phase that can't succeed gets a short timeout.
    await runPhases(cluster, { seed: 1, faults: [], seconds: 0, maxSeconds: 0 }, (name) => {
      if (name !== `waiting for ${phase}`) return
      cluster.network.pause('n1')
      cluster.waitFor = (condition) => waitFor(condition, 100)
    })
    await cluster.close()
    expect(cluster.problem?.text).toContain(message)
  })
})

describe.runIf(process.platform !== 'win32').concurrent('no process outlives the command', () => {
  it.for([
    ['SIGINT', 130],
    ['SIGTERM', 143],
    ['SIGHUP', 129],
    ['SIGKILL', null],
    ['a closed pipe', 0],
  ] as const)('%s', async ([ending, exitCode], { expect, onTestFinished }) => {
    // Each node is a grandchild that ignores signals and the end of its input. Its connection closes when it dies.
    let deaths = 0
    const server = createServer((socket) =>
      socket
        .on('close', () => deaths++)
        .on('error', () => {})
        .resume(),
    )
    onTestFinished(() => void server.close())
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const stubborn = `
      for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP', 'uncaughtException']) process.on(name, () => {})
      process.exit = () => {}
      require('net')
        .connect(${(server.address() as AddressInfo).port}, '127.0.0.1', () => import(${JSON.stringify(pathToFileURL(example))}))
        .on('close', () => process.kill(process.pid, 'SIGKILL'))`
    const flags = ending === 'a closed pipe' ? '--time 1 --faults none' : '--faults pause'
    const run = startTest(`--nodes 2 ${flags}`, [
      '/bin/sh',
      '-c',
      '"$0" -e "$1"; exit',
      node,
      stubborn,
    ])
    if (ending === 'a closed pipe') for (const pipe of run.child.stdio) pipe?.destroy()
    else {
      await expect.poll(() => readFileSync(run.saved('trace.jsonl'), 'utf8')).toContain('"pause"')
      run.child.kill(ending)
    }
    expect((await run.ended)[0]).toBe(exitCode)
    await expect.poll(() => deaths).toBe(2)
  })

  it.runIf(spawnSync('ps', ['-A']).status === 0)(
    'a grandchild in a group of its own',
    async ({ expect }) => {
      const script =
        "if (src === 'c1') console.log('' + require('child_process').spawn('sleep', ['200'], { detached: true }).pid)"
      const { reason } = await startTest('--nodes 2', scriptedNode(script)).result()
      const [, pid = ''] = /\| (\d+)/.exec(reason) ?? []
      expect(pid).not.toBe('')
      // Gone, or a zombie.
      await expect
        .poll(() => String(spawnSync('ps', ['-o', 'stat=', '-p', pid]).stdout))
        .toMatch(/^\s*(Z|$)/)
    },
  )
})

it("the example node cancels a timer of Infinity, and pairs only a request's own reply", ({
  expect,
}) => {
  const raft = file(
    'own-messages.js',
    `let currentTerm = 0
    function onCommand() {}
    function onTimeout() {}
    function onMessage(from) {
      setTimer('election', Infinity)
      setTimer('election', 1e9)
      send(from, { type: 'PingReply' })
      send(from, { type: 'ForwardReply' })
    }`,
  )
  const input = [
    { src: 'c1', body: { type: 'init', msg_id: 1, node_id: 'n1', node_ids: ['n1', 'n2'] } },
    { src: 'n2', body: { type: 'Ping', msg_id: 7 } },
  ].map((message) => `${JSON.stringify(message)}\n`)
  const { stdout, stderr } = spawnSync(node, [example, raft], {
    input: input.join(''),
    encoding: 'utf8',
  })
  const lines = stdout.trim().split('\n')
  expect(lines.map((line) => JSON.parse(line).body.in_reply_to)).toEqual([1, 7, undefined])
  expect(stderr).not.toContain('TimeoutOverflowWarning')
})
