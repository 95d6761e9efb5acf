import { RequestError } from '../../core/lib/request-error'
import { entries, get } from '../../core/lib/persistent-map'
import { definitionOf, isOperationType, type Operation } from '../../core/kv/operation'
import { defaultRaftOptions, plainOptions, productionElections } from '../../core/raft/index'
import { requestReader } from '../../runtime/scenario/from-run/requests-in'
import { worldHash } from '../../core/world/hash'
import { newWorld } from '../../core/world/new-world'
import { pausedIfForked, type RecordedStep } from '../../core/world/recorded-step'
import { isSubmitted, type Request } from '../../core/world/request'
import { fieldsOfRequest } from '../../core/world/request-fields'
import type { RunHeader, World } from '../../core/world/world'
import { replay } from '../../core/world/replay'
import { encodeRunFile } from '../../runtime/recording/run-file'
import { firstEventOf, type SharedRun } from '../../runtime/recording/shared-run'
import { shareAsLink } from './share-run'

/**
 * Writes a run as a Playwright test with the kit of `raft-playground/playwright`. While time ran, it repeats what the
 * person did, under the same leaders. What was done step by step begins from a link to the moment at which time was
 * paused, so that every message is there again.
 */
export async function testOfRun(run: SharedRun): Promise<string> {
  const read = requestReader()
  let world = newWorld(run.header)
  const draft: DraftTest = {
    run,
    lines: [],
    leader: null,
    mode: 'new',
    pending: new Map(),
    keys: new Set(),
  }
  for (const step of replay(run)) {
    const { before } = step
    world = step.applied.world
    const requests = read(step, before).filter((request) =>
      isByPerson(request, step, before.perMille === 0),
    )
    // A test's cluster runs already, unless it has opened a link.
    const isNeeded = requests.some(
      ({ type }) => (type !== 'play' && type !== 'advance') || draft.mode === 'paused',
    )
    if (isNeeded) {
      await prepare(draft, before)
      writeRequests(draft, requests, step, before)
    }
    writeAnswers(draft, step)
  }
  const last = pausedIfForked(world, run.stood)
  // The last election may have ended after the last request.
  await prepare(
    draft,
    last,
    draft.mode === 'paused' || (draft.mode === 'new' && last.perMille === 0),
  )
  return written([...draft.lines, ...expectations(draft, world)])
}

/** A test that is being written, and the state in which its lines leave the cluster. */
interface DraftTest {
  readonly run: SharedRun
  readonly lines: string[]
  leader: string | null
  mode: 'new' | 'running' | 'paused'
  /** The commands without an answer, by client and serial number. */
  readonly pending: Map<string, PendingCommand>
  /** The keys that commands have named. */
  readonly keys: Set<string>
}

interface PendingCommand {
  readonly line: number
  readonly call: string
  readonly operation: Operation
  /** Whether another command on its key was under way at the same time. Their order may then differ in the test. */
  isConcurrent: boolean
}

/** Writes the lines that bring the test's cluster to where the recorded one is. */
async function prepare(
  draft: DraftTest,
  world: World,
  isPaused = world.perMille === 0,
): Promise<void> {
  const { run, lines, mode } = draft
  const leader = leaderOf(world)
  if (isPaused ? mode !== 'paused' : mode === 'new' && !beginsEmpty(run)) {
    lines.push(`await cluster.open(${literal(await sourceOf(run, world))})`)
    if (!isPaused) lines.push('await cluster.play()')
    draft.pending.clear()
  } else if (mode === 'new') lines.push(...setupLines(run.header))
  if (!isPaused && leader !== null && leader !== draft.leader)
    lines.push(`await cluster.elect('${leader}')`)
  draft.leader = leader ?? draft.leader
  draft.mode = isPaused ? 'paused' : 'running'
}

function beginsEmpty({ header, records }: SharedRun): boolean {
  const hasWritten = (id: string) => {
    const boot = records.find((record) => record.type === 'boot' && record.server === id)
    return boot?.type === 'boot' && (boot.disk?.serial ?? 0) > 0
  }
  return header.image === null && header.spares.length === 0 && !header.servers.some(hasWritten)
}

/** How the run's cluster differs from the kit's. Pre-vote and check quorum stay on, so that leaders are stable. */
function setupLines({ servers, options, rules }: RunHeader): readonly string[] {
  const changed = Object.entries({ ...plainOptions(options), ...productionElections }).filter(
    ([name, value]) => value !== Reflect.get(defaultRaftOptions, name),
  )
  return [
    ...(servers.length === 5 ? [] : [`await cluster.newCluster(${servers.length})`]),
    ...(changed.length === 0
      ? []
      : [`await cluster.setOptions(${literal(Object.fromEntries(changed))})`]),
    ...Object.entries(rules).flatMap(([rule, isOn]) =>
      isOn ? [] : [`await cluster.setRule(${literal(rule)}, false)`],
    ),
  ]
}

const maxSourceLength = 1_000_000

/** A link to a moment of the run, or the text of a file if a link can't hold it. */
async function sourceOf(run: SharedRun, world: World): Promise<string> {
  const records = run.records.slice(0, world.count - firstEventOf(run.header))
  const stood = run.stood.filter((event) => event <= world.count)
  const part = { ...run, records, stood, moment: world.count, hash: worldHash(world), beside: null }
  const source = (await shareAsLink(part)) ?? encodeRunFile(part)
  if (source.length > maxSourceLength)
    throw new RequestError('This run is too long for a test: pause time earlier.')
  return source
}

function writeRequests(
  draft: DraftTest,
  requests: readonly Request[],
  { record }: RecordedStep,
  before: World,
): void {
  const { lines, pending } = draft
  if (record.type === 'crash') {
    const isByFullDisk =
      record.failure !== null && before.servers[record.server]?.diskSetting?.isFull === true
    if (isByFullDisk) {
      lines.push(
        `await cluster.until(({ servers }) => servers.some(({ id, isUp }) => id === '${record.server}' && !isUp))`,
      )
      return
    }
  }
  const client = record.type === 'clientStep' ? before.clients[record.client] : undefined
  let serial = client?.nextSerial ?? 0
  for (const request of requests) {
    if (isSubmitted(request)) {
      const rivals = [...pending.values()].filter(({ operation }) => operation.key === request.key)
      for (const rival of rivals) rival.isConcurrent = true
      pending.set(`${client?.id}/${serial++}`, {
        line: lines.length,
        call: callOf(request),
        operation: request,
        isConcurrent: rivals.length > 0,
      })
      draft.keys.add(request.key)
    }
    // The kit's partitions add to the cuts that are there, and the page's replace them.
    if (request.type === 'partition' && before.links.cuts.length > 0 && draft.mode === 'running')
      lines.push('await cluster.heal()')
    lines.push(lineFor(request, before))
    if (request.type === 'play') draft.mode = 'running'
  }
}

/**
 * The test waits for a command where the recorded client got its result, and expects the same kind of reply. A read
 * must also return the same value, unless timing alone may change it.
 */
function writeAnswers({ lines, pending }: DraftTest, { record, applied }: RecordedStep): void {
  if (record.type !== 'clientStep') return
  for (const { serial, result } of applied.settled) {
    const command = pending.get(`${record.client}/${serial}`)
    if (command === undefined) continue
    pending.delete(`${record.client}/${serial}`)
    const { line, call, operation, isConcurrent } = command
    const reply = result.type === 'done' ? result.reply : null
    const isExact =
      definitionOf(operation).isRead &&
      !isConcurrent &&
      result.type === 'done' &&
      result.mode !== 'local'
    const value = isExact && reply?.type === 'ok' ? literal(reply.value) : null
    const check = (answer: string) =>
      reply === null
        ? `await ${answer} // recorded: ${result.type}`
        : `expect(await ${answer}).toMatchObject({ reply: { type: '${reply.type}'${value === null ? '' : `, value: ${value}`} } })`
    if (line < lines.length - 1) {
      lines[line] = `const answer${line} = cluster.ask.${call}`
      lines.push(check(`answer${line}`))
    } else if (reply?.type !== 'ok') lines[line] = check(`cluster.ask.${call}`)
    else if (value === null) lines[line] = `await cluster.${call}`
    else lines[line] = `expect(await cluster.${call}).toBe(${value})`
  }
}

/** Whether a person asked for this, not a clock or the network. */
function isByPerson(request: Request, { record }: RecordedStep, isPaused: boolean): boolean {
  if (isPaused) return request.type !== 'pause'
  switch (request.type) {
    case 'deliver':
    case 'drop':
    case 'advance':
    case 'wake':
    case 'setSpeed':
    // A link to the paused moment comes next, or nothing.
    case 'pause':
      return false
    case 'timeout':
      return record.type === 'step' && record.inputs.some(({ type }) => type === 'timeout')
    default:
      return true
  }
}

function lineFor(request: Request, { inFlight, perMille }: World): string {
  if ('message' in request) {
    const flying = get(inFlight, request.message)
    if (flying === undefined) return `await cluster.${request.type}(${literal(request.message)})`
    const { from, to, message } = flying
    return `await cluster.${request.type}(${literal(request.message)}) // ${message.type} ${from} → ${to}`
  }
  // This line stays if the recording has no answer. The test may end before one comes.
  if (isSubmitted(request)) return `cluster.ask.${callOf(request)}.catch(() => {})`
  // The kit's partition takes a step for each link, which would change the ids of later messages.
  if (isOperationType(request.type) || (request.type === 'partition' && perMille === 0))
    return `await cluster.request(${literal(request)})`
  return `await cluster.${callOf(request)}`
}

/** A request as a call of the kit: `put('x', '1')`. */
function callOf(request: Request): string {
  if (request.type === 'partition') return `partition(${request.groups.map(literal).join(', ')})`
  if (request.type === 'disk') {
    const { server, delayMs, isFull } = request
    return `disk(${literal(server)}, ${literal({ delayMs, isFull })})`
  }
  const given: Readonly<Record<string, unknown>> = { ...request }
  const words = fieldsOfRequest(request.type).map((name) =>
    (given[name] ?? null) === null && name !== 'expected' ? 'undefined' : literal(given[name]),
  )
  return `${request.type}(${words.slice(0, words.findLastIndex((word) => word !== 'undefined') + 1).join(', ')})`
}

/** What holds at the end: the leader, some values that all running servers have, and some keys that none of them has. */
function expectations({ keys, pending }: DraftTest, world: World): readonly string[] {
  const leader = leaderOf(world)
  const [first, ...others] = Object.values(world.servers).flatMap(({ server }) => server ?? [])
  const values = first === undefined ? [] : [...entries(first.store.values)]
  const common = values.filter(([key, value]) =>
    others.every(({ store }) => get(store.values, key) === value),
  )
  const open = new Set([...pending.values()].map(({ operation }) => operation.key))
  const absent = [...keys].filter(
    (key) =>
      first !== undefined &&
      !open.has(key) &&
      [first, ...others].every(({ store }) => get(store.values, key) === undefined),
  )
  return [
    ...(leader === null ? [] : [`await expect(cluster).toHaveLeader('${leader}')`]),
    ...[...common.slice(0, 5), ...absent.slice(0, 5).map((key) => [key, null])].map(
      ([key, value]) => `await expect(cluster).toHold(${literal(key)}, ${literal(value)})`,
    ),
  ]
}

/** The leader of the newest term, if a majority follows it. */
function leaderOf({ servers }: World): string | null {
  const all = Object.values(servers).flatMap(({ server }) => server ?? [])
  const newest = Math.max(...all.map(({ raft }) => raft.currentTerm))
  const leader = all.find(({ raft }) => raft.role.type === 'leader' && raft.currentTerm === newest)
  const following = all.filter(
    ({ raft }) => raft.role.type === 'follower' && raft.role.leaderId === leader?.id,
  )
  return leader !== undefined && following.length + 1 > Object.keys(servers).length / 2
    ? leader.id
    : null
}

function literal(value: unknown): string {
  if (typeof value !== 'string') return JSON.stringify(value)
  return `'${JSON.stringify(value).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`
}

function written(lines: readonly string[]): string {
  const body = lines.map((line) => `  ${line}\n`).join('')
  return `import { expect, test } from ${literal('raft-playground/playwright')}

test('recorded', async ({ cluster }) => {
${body}})
`
}
