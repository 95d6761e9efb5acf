import { readFileSync, readdirSync } from 'node:fs'

import { describe, expect, it } from 'vitest'

import { createHttp } from '../src/playground/api/http'
import { createRaftApi } from '../src/playground/api/window-raft'
import { openSimulatedCluster } from '../src/runtime/cluster/simulated/simulated-cluster'
import { openRunningCluster } from '../src/runtime/cluster/testing/running-cluster'
import { openDebugger } from '../src/playground/debug/open-debugger'
import { parseScenario } from '../src/runtime/scenario/language/parse'
import { createClusterStore } from '../src/playground/store/cluster-store'
import { parseRoute, replacedLessons } from '../src/route'
import { embedOptions } from '../src/ui/app/embed/embed-options'
import { readCommand } from '../src/ui/app/embed/frame-messages'
import { lessonFiles, readLesson } from '../src/course/lesson/course'
import { findStep } from '../src/course/lesson/lesson'
import { fieldsOfRequest } from '../src/core/world/request-fields'
import { plainHeader } from '../src/core/world/testing/header'
import { cli, tempFolder } from './cli/testing/cli'
import { released, releasedParameters } from './testing/released'

/* What releases have offered must keep working. The parts that need a browser are in `e2e/public-surface.spec.ts`. */

function open(cluster = openRunningCluster()) {
  const debug = openDebugger(cluster)
  const store = createClusterStore(debug)
  return { raft: createRaftApi(debug, store), http: createHttp(debug, store) }
}

const missing = (names: readonly string[], owner: object = {}) =>
  names.filter((name) => !(name in owner))

describe('window.raft', () => {
  const { raft } = open()

  it.each([
    ['raft', raft],
    ['debug', raft.debug],
    ['state', raft.state()],
    ['server', raft.state().servers[0]],
    ['where', raft.where()],
    ['options', raft.state().options],
    ['rules', raft.state().rules],
  ] as const)('%s has its members', (part, owner) => {
    expect(missing(released[part], owner)).toEqual([])
  })

  it.each(Object.entries(releasedParameters))('%s takes: %s', (name, parameters) => {
    expect(fieldsOfRequest(name as keyof typeof releasedParameters).join(' ')).toMatch(
      new RegExp(`^${parameters}`),
    )
  })

  it('takes the calls of the first release', async () => {
    const accepted = { type: 'accepted' }
    expect(await Promise.all(['S1', 'S2'].map(raft.freeze))).toEqual([accepted, accepted])
    await raft.request({ type: 'skewClock', server: 'S3', ratePerMille: 500 })
    await raft.cut('S1', 'S2')
    await raft.partition()
    expect(raft.state()).toMatchObject({
      servers: [{ status: 'frozen' }, { status: 'frozen' }, { clockRate: 0.5 }],
      links: { cuts: [] },
    })
  })
})

describe('the command line', () => {
  const { file } = tempFolder()

  it.each([
    ['serve', '--port --host'],
    ['open', ''],
    ['run', '--verbose'],
    ['fuzz', '--seeds --fuzzer --jobs --rule --mutants --shard --out'],
    ['check', '--initial'],
    ['replay', '--events'],
    ['svg', '--out --history --initial'],
    ['judge', '--mapping --open'],
    ['test', '--nodes --time --faults --seed --timeout --no-snapshots --maelstrom'],
    ['test', '--mapping --out --open'],
    ['simulate', '--stage --seeds --open'],
    ['lin-kv', '--election-timeout --heartbeat-interval --request-timeout'],
  ])('%s has the flags --json %s', async (command, named) => {
    const flags = `--json ${named}`.trim().split(' ')
    const { stdout } = await cli(command, '--help')
    expect(stdout).toContain(`raft-playground ${command}`)
    expect(stdout.split(/[\s,]+/)).toEqual(expect.arrayContaining(flags))
  })

  it.each([
    ['serve', '--port', 'default: "4173"'],
    ['serve', '--host', 'default: "localhost"'],
    ['fuzz', '--seeds', 'default: 1..1000'],
    ['fuzz', '--fuzzer', 'choices: "timed", "clockless"'],
    ['fuzz', '--out', 'default: "node_modules/.cache/fuzz"'],
    ['test', '--nodes', 'default: "5"'],
    ['test', '--time', 'default: 30'],
    ['test', '--faults', 'duplicate, restart (default: "reorder,loss,partition,pause"'],
    ['test', '--timeout', 'default: "30"'],
    ['test', '--out', 'default: "raft-runs"'],
    ['simulate', '--stage', 'choices: "1", "2", "3", "4", default: "4"'],
    ['simulate', '--seeds', 'default: "1..500"'],
    ['lin-kv', '--election-timeout', 'default: "150"'],
    ['lin-kv', '--heartbeat-interval', 'default: "50"'],
    ['lin-kv', '--request-timeout', 'default: "6000"'],
  ])('%s %s keeps its values', async (command, flag, values) => {
    const options = (await cli(command, '--help')).stdout.split(/\n {2}(?=-)/)
    const help = options.find((option) => option.startsWith(`${flag} `))
    expect(help?.replaceAll(/\s+/g, ' ')).toContain(values)
  })

  it('keeps its exit codes', async () => {
    expect((await cli('help')).exitCode).toBe(0)
    expect((await cli('run', file('red.raft', 'cluster S1\nexpect S1.term=7'))).exitCode).toBe(1)
    expect((await cli('run', 'missing.raft')).exitCode).toBe(2)
  })

  it('keeps the entry points and scripts of the package', () => {
    const { bin, exports, scripts } = JSON.parse(readFileSync('package.json', 'utf8'))
    const names = [...released.scripts, 'raft-playground', './playwright']
    expect(missing(names, { ...bin, ...exports, ...scripts })).toEqual([])
  })
})

describe('scenarios', () => {
  it('those of both releases pass', async () => {
    const first = readdirSync('public/scenarios').map((name) => `public/scenarios/${name}`)
    expect(first).toHaveLength(15)
    const { exitCode, stderr } = await cli('run', 'kit/testing/released.raft', ...first)
    expect(exitCode, stderr).toBe(0)
  })

  it.each([
    ['opt', released.scenarioOptions],
    ['expect', released.expectations],
    ['hold', released.messages],
  ])('%s takes its words', (keyword, words) => {
    const isRefused = (word: string) =>
      parseScenario(`cluster S1 S2 S3\nput A x=1 @S1\n${keyword} ${word}`).type !== 'ok'
    expect(words.filter(isRefused)).toEqual([])
  })
})

describe('addresses and frames', () => {
  it('every lesson keeps its address', () => {
    expect(lessonFiles.map(({ name }) => name)).toEqual(
      expect.arrayContaining(released.lessons.map((name) => replacedLessons.get(name) ?? name)),
    )
    expect(parseRoute('#/learn/figure-8/4')).toMatchObject({ name: 'figure-8', step: 4 })
  })

  it('every published step opens a step of its lesson, or the beginning of its replacement', () => {
    const published = readFileSync('src/course/testing/published-steps.txt', 'utf8')
    for (const [address] of published.matchAll(/^\S+/gmu)) {
      const page = parseRoute(`#/learn/${address}`)
      if (page?.page !== 'lesson') expect.fail(`${address} opens no lesson`)
      const file =
        lessonFiles.find(({ name }) => name === page.name) ?? expect.fail(`${page.name} is gone`)
      expect(findStep(readLesson(file), page.step ?? 1), address).not.toBeNull()
    }
  })

  it('links to scenarios and runs open', async () => {
    const { raft } = open(openSimulatedCluster(plainHeader))
    await raft.open('#/scenario?text=cluster+S1+S2%0Aready&title=Two')
    expect(raft.state().servers).toHaveLength(2)
    await raft.open(readFileSync('src/playground/testing/format-3.link.txt', 'utf8'))
    expect(raft.state().mode).toBe('review')
  })

  it.each(['ring', 'logs', 'both'])('a frame takes view=%s, controls and theme', (view) => {
    const address = new URL(`https://example.org/?embed&view=${view}&controls=off&theme=dark`)
    expect(embedOptions(address)).toMatchObject({ view, hasControls: false, theme: 'dark' })
  })

  it.each([
    'goTo',
    'next',
    'previous',
    'play',
    'pause',
    'ping',
    'state',
    'nextStep',
    'previousStep',
    'nextSubstep',
    'previousSubstep',
  ])('a frame takes the message %s', (raft) => {
    expect(readCommand({ raft, step: 1 })).toMatchObject({ raft })
  })
})

describe('HTTP', () => {
  const { http } = open()
  const send = (method: string, path: string) =>
    http(
      new Request(`https://example.org/api/v1/${path}`, {
        method,
        body: method === 'PUT' ? '1' : null,
      }),
    )

  it.each([
    ['PUT', 'kv/x', 201],
    ['PUT', 'kv/x', 204],
    ['GET', 'kv/x?consistency=log', 200],
    ['DELETE', 'kv/x', 204],
    ['GET', 'kv/x', 404],
    ['GET', 'status', 200],
    ['GET', 'members', 200],
    ['GET', 'health', 200],
    ['GET', 'log?from=1&server=S1', 200],
    ['GET', 'openapi.json', 200],
  ])('%s %s answers %i', async (method, path, status) => {
    expect((await send(method, path)).status).toBe(status)
  })

  it('metrics keep their names', async () => {
    const text = await (await send('GET', 'metrics')).text()
    expect(released.metrics.filter((name) => !text.includes(`# TYPE raft_${name} `))).toEqual([])
  })
})
