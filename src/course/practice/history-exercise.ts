import { emptyMap } from '../../core/lib/persistent-map'
import type { HistoryOperation, Observation } from '../../linearizability/history'
import { checkKeys } from '../../linearizability/linearizability'
import { askLines, type Choice, type Exercise, type Random } from './exercise'

/** A call on x, which is 0 at first. One put writes 1 and one writes 2, so each value has one source. */
interface Call {
  readonly client: string
  readonly serial: number
  readonly type: 'put' | 'read'
  readonly value: number
  /** `B’s second read` */
  readonly name: string
  readonly start: number
  /** Infinite without an answer. */
  readonly end: number
}

/**
 * Is this history of two clients linearizable? The checker decides. In variant 0 it is, in variant 1 it is although
 * neither the calls nor the answers came in a legal order, in variant 2 a read misses a finished put, and in variant 3
 * a read goes back behind another read.
 */
export function historyExercise(random: Random, variant: number): Exercise | null {
  let calls = randomCalls(random)
  while (!isWorthAsking(calls)) calls = randomCalls(random)
  const { order, stuck } = check(calls)
  const suspects = sortedBy('end', calls)
    .filter(({ type }) => type === 'read')
    .slice(-2)
  const key =
    stuck === undefined ? legalKey(calls, order, suspects) : illegalKey(calls, stuck, suspects)
  if (key?.variant !== variant) return null
  const legalPart =
    stuck === undefined ? calls : until(calls, stuck).filter((call) => call !== stuck)
  return {
    opening: ['show history', ...runLines(calls, firstPut(check(legalPart).order))],
    situation:
      'Clients A and B put and read a value that is 0 at first. Each call must seem to happen at one moment of its bar. A history fails at the first answer that makes this impossible.',
    ask: askLines('Is this history linearizable?', key.right, key.wrong),
    solution: [
      'say "Look for an order in which every read gets the value of the latest put. If one call ended before another began, it must come first. Calls that overlap can come in either order."',
      `say "${key.right.why}"`,
    ],
  }
}

const moments = Array.from({ length: 10 }, (_, i) => i)

/** Two puts and three reads. A client waits for its answer before it calls again. */
function randomCalls(random: Random): readonly Call[] {
  const ofA = random.sample(moments, 2 * random.integer(2, 3))
  const edges = [...ofA, ...moments.filter((moment) => !ofA.includes(moment))]
  const ids = [0, 1, 2, 3, 4]
  const puts = random.sample(ids, 2)
  const putOfOne = random.pick(puts)
  const unanswered = random.pick(puts)
  const clientOf = (id: number) => (2 * id < ofA.length ? 'A' : 'B')
  return ids.map((id) => {
    const own = ids.filter((other) => clientOf(other) === clientOf(id))
    const reads = own.filter((other) => !puts.includes(other))
    const [start = 0, end = 0] = edges.slice(2 * id)
    const call = { client: clientOf(id), serial: own.indexOf(id) + 1, start, end }
    if (reads.includes(id)) {
      const nth = reads.length === 1 ? '' : ['first ', 'second ', 'third '][reads.indexOf(id)]
      const name = `${call.client}’s ${nth}read`
      return { ...call, type: 'read', value: random.integer(0, 2), name }
    }
    const value = id === putOfOne ? 1 : 2
    const isOpen = id === unanswered && id === own.at(-1)
    const name = `${call.client}’s put of ${value}`
    return { ...call, type: 'put', value, name, end: isOpen ? Infinity : end }
  })
}

/** No read ends before its value is put, a put overlaps another call, and both values are read. */
function isWorthAsking(calls: readonly Call[]): boolean {
  const puts = calls.filter(({ type }) => type === 'put')
  const readsOf = (put: Call) => calls.filter((call) => call !== put && call.value === put.value)
  const overlap = (a: Call, b: Call) => a !== b && a.start < b.end && b.start < a.end
  return (
    puts.every((put) => readsOf(put).every(({ end }) => end > put.start)) &&
    puts.some((put) => calls.some((call) => overlap(put, call))) &&
    puts.every((put) => readsOf(put).length > 0)
  )
}

/** A legal order, or else the call whose answer makes the history illegal. */
function check(calls: readonly Call[]): {
  readonly order: readonly Call[]
  readonly stuck: Call | undefined
} {
  const operations = sortedBy('start', calls).map(operationOf)
  const [checked] = checkKeys({ initial: emptyMap(), assumed: '0', operations })
  if (checked === undefined || checked.result === 'open') throw new Error('the checker gave up')
  const callOf = (operation: HistoryOperation | null) =>
    calls.find(({ start }) => start === operation?.invokedAt)
  return checked.result === 'illegal'
    ? { order: [], stuck: callOf(checked.search.longest().stuck) }
    : { order: checked.search.order().flatMap((each) => callOf(each) ?? []), stuck: undefined }
}

function operationOf({ client, type, value: number, start, end }: Call): HistoryOperation {
  const value = String(number)
  const seen: Observation =
    type === 'put'
      ? { type: 'kind', kind: 'ok' }
      : { type: 'outcome', outcome: { type: 'ok', value } }
  return {
    client,
    operation: type === 'put' ? { type, key: 'x', value } : { type: 'get', key: 'x' },
    invokedAt: start,
    response: end === Infinity ? null : { at: end, seen },
  }
}

/** Stored answers depend on the order of `wrong`. */
interface Key {
  readonly variant: number
  readonly right: Choice
  readonly wrong: readonly Choice[]
}

const otherValue = (value: number) => 3 - value
const yes = (first: number) => `Yes: the value is 0, then ${first}, then ${otherValue(first)}`
const no = ({ name }: Call) => `No: it first fails at ${name}`

/** Null if the puts can take effect in either order. */
function legalKey(
  calls: readonly Call[],
  order: readonly Call[],
  suspects: readonly Call[],
): Key | null {
  const first = firstPut(order)
  const proof = whyFirst(calls, first)
  if (proof === undefined) return null
  const isObvious = isLegalOrder(sortedBy('start', calls)) || isLegalOrder(sortedBy('end', calls))
  const rule = calls.some(({ end }) => end === Infinity)
    ? 'A put without an answer may take effect at any later time.'
    : 'Calls that overlap may take effect in either order.'
  return {
    variant: isObvious ? 0 : 1,
    right: { text: yes(first), why: `${rule} This order explains all answers: ${told(order)}.` },
    wrong: [
      { text: yes(otherValue(first)), why: proof },
      ...suspects.map((read) => ({ text: no(read), why: whyPossible(calls, read) })),
    ],
  }
}

/** Null if the history fails before the reads that the answers name. */
function illegalKey(calls: readonly Call[], stuck: Call, suspects: readonly Call[]): Key | null {
  const newer = calls.filter(
    ({ value, end }) => value !== 0 && value !== stuck.value && end < stuck.start,
  )
  const witness = newer.find(({ type }) => type === 'put') ?? newer[0]
  if (witness === undefined || !suspects.includes(stuck)) return null
  const age =
    stuck.value === 0 ? 'No client puts 0 again.' : whyFirst(until(calls, stuck), stuck.value)
  const missed = `${stuck.name} got the old value ${stuck.value}, although it began after ${withValue(witness)} had ended.`
  const why = stuck.value === 0 ? `${missed} ${age}` : `${age} But ${missed}`
  const objection = (read: Call) =>
    read.end < stuck.end
      ? whyPossible(calls, read)
      : `No order explains the answers that came before ${read.name} ended.`
  return {
    variant: witness.type === 'put' ? 2 : 3,
    right: { text: no(stuck), why },
    wrong: [
      ...[1, 2].map((first) => ({
        text: yes(first),
        why: stuck.value === 0 ? missed : (whyNotFirst(calls, first) ?? missed),
      })),
      ...suspects
        .filter((read) => read !== stuck)
        .map((read) => ({ text: no(read), why: objection(read) })),
    ],
  }
}

/** Why this value must have been put before the other one; undefined if it need not. */
function whyFirst(calls: readonly Call[], value: number): string | undefined {
  const evidence = evidenceOfFirst(calls, value)
  return (
    evidence && `The value must be ${value} before it is ${otherValue(value)}, because ${evidence}.`
  )
}

/** Rules out one order without asserting the other, because an illegal history allows neither. */
function whyNotFirst(calls: readonly Call[], value: number): string | undefined {
  const evidence = evidenceOfFirst(calls, otherValue(value))
  return evidence && `That order is impossible, because ${evidence}.`
}

function evidenceOfFirst(calls: readonly Call[], value: number): string | undefined {
  const putsFirst = calls.toSorted((a, b) => Number(a.type === 'read') - Number(b.type === 'read'))
  for (const early of putsFirst.filter((call) => call.value === value)) {
    const late = putsFirst.find(
      (call) => call.value === otherValue(value) && call.start > early.end,
    )
    if (late !== undefined) return `${withValue(early)} ended before ${withValue(late)} began`
  }
  return undefined
}

function whyPossible(calls: readonly Call[], read: Call): string {
  const { order } = check(until(calls, read))
  return `When ${read.name} ends, this order explains all answers so far: ${told(order)}.`
}

/** The history as it was when this call ended, without the reads that still waited. */
function until(calls: readonly Call[], { end: now }: Call): readonly Call[] {
  return calls
    .filter(({ type, start, end }) => (type === 'put' ? start : end) <= now)
    .map((call) => (call.end > now ? { ...call, end: Infinity } : call))
}

function firstPut(order: readonly Call[]): number {
  return order.find(({ type }) => type === 'put')?.value ?? 0
}

function isLegalOrder(order: readonly Call[]): boolean {
  return check(order.map((call, i) => ({ ...call, start: i, end: i }))).stuck === undefined
}

function sortedBy(edge: 'start' | 'end', calls: readonly Call[]): readonly Call[] {
  return calls.toSorted((a, b) => a[edge] - b[edge])
}

function withValue({ type, name, value }: Call): string {
  return type === 'put' ? name : `${name} (which got ${value})`
}

function told(order: readonly Call[]): string {
  return order.map(({ client, type, value }) => `${client} ${type}s ${value}`).join(', ')
}

/**
 * A run in which the clients see exactly these calls, and the put of `first` is executed first. Each call waits at S1,
 * an old leader that is cut off with the value 0, and a retry gets its answer. S2 is cut off between the two puts, so a
 * local read can get any of the three values.
 */
function runLines(calls: readonly Call[], first: number): readonly string[] {
  const lines = [
    'cluster S1 S2 S3 S4 S5',
    'opt noop=true',
    'node S1 term=1 vote=S1 log=1:x~0 commit=1 role=leader',
    ...[2, 3, 4, 5].map(
      (n) => `node S${n} term=2 vote=S3 log=1:x~0 commit=1${n === 3 ? ' role=leader' : ''}`,
    ),
    'ready',
    'part S1|S2,S3,S4,S5',
  ]
  const puts = [first, otherValue(first)].flatMap((value) =>
    calls.filter((call) => call.type === 'put' && call.value === value),
  )
  let executed = 0
  const leader = () => `S${3 + executed}`
  for (const moment of moments) {
    const call = calls.find(({ start, end }) => start === moment || end === moment)
    if (call === undefined) continue
    const holder = call.value === 0 ? 'S1' : call.value === first ? 'S2' : 'S5'
    if (moment === call.start) lines.push(requestLine(call, 'call', 'S1'), 'settle')
    else lines.push(requestLine(call, 'retry', call.type === 'put' ? leader() : holder), 'settle')
    for (const put of puts.slice(executed)) {
      if (put.start > moment) break
      // The next leader commits it, so that the client gets no answer yet.
      lines.push(requestLine(put, 'copy', leader()), 'deliver AE', 'drop AER')
      executed++
      lines.push(`timeout ${leader()}`, 'settle', `hb ${leader()}`, 'settle')
      if (executed === 1) lines.push('part S1|S2|S3,S4,S5')
    }
  }
  return lines
}

function requestLine(call: Call, attempt: 'call' | 'copy' | 'retry', server: string): string {
  const { client, serial, type, value } = call
  const [name, target] = [`${client}.${attempt}${serial}`, `@${server} seq=${serial}`]
  return type === 'put'
    ? `put ${name} x=${value} ${target}`
    : `get ${name} x ${target} mode=${attempt === 'call' ? 'readindex' : 'local'}`
}
