import type { Cluster, RecordedStep } from '../../../runtime/cluster/cluster'
import { RequestError } from '../../../core/lib/request-error'
import { describeStep } from '../../../core/explain/sentences'
import { grouped } from '../../../core/explain/words'
import {
  askedWith,
  requestReader,
  requestsIn,
} from '../../../runtime/scenario/from-run/requests-in'
import { rename } from '../../../runtime/scenario/from-run/rename'
import { isSubmitted, type Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import type { ReplayReport } from '../debugger'
import { requestWords } from './request-words'

/** The most requests that are repeated. */
const maxRequests = 2000

export interface ReplayOrders {
  /** The event that is left out. */
  readonly left: RecordedStep
  /** The events after it, in order. */
  readonly later: readonly RecordedStep[]
  /** The world before `left`. */
  readonly before: World
  /** A cluster whose world is `before`. */
  readonly cluster: Cluster
  /** Called with the number of repeated requests and their total. */
  readonly report: (done: number, of: number) => void
  /** A reason to stop, such as `Stopped by hand`; null to continue. */
  readonly whyStopped: () => string | null
}

/**
 * Repeats everything that the user and the network did after an event, but not what they did in it. Requests
 * that are no longer possible are skipped, with one sentence for each. The same time passes as before; its
 * speed does not matter.
 */
export async function replayWithout(orders: ReplayOrders): Promise<ReplayReport> {
  const { left, later, before, cluster, report, whyStopped } = orders
  const missing = requestsIn(left, before)
  const isTimeItself = left.record.type === 'advance'
  const kept = isTimeItself ? [] : missing.filter(({ type }) => type === 'advance')
  const isFollowing = missing.length === kept.length && !isNewcomer(left)
  const all = [
    ...kept.map((request) => ({ request, step: left, before })),
    ...requestsAfter(left, later),
  ]
  const done = all.slice(0, maxRequests)
  const skipped: string[] = isFollowing
    ? ['This event can’t be left out: it follows from earlier ones.']
    : []
  const paused = watch(cluster)
  let replayed = 0
  try {
    for (const [i, { request, step, before: world }] of done.entries()) {
      const why = whyStopped()
      if (why !== null) {
        skipped.push(`${why} before event ${step.event}.`)
        break
      }
      const failure = await again(request, world, paused)
      const wasRefused = step.applied.decisions.some(
        (decision) => decision.type === 'asked' && decision.outcome.type === 'refused',
      )
      if (failure === null) replayed++
      else if (!wasRefused) {
        skipped.push(`Event ${step.event}, ${requestWords(request, world)}: ${failure}`)
      }
      report(i + 1, done.length)
    }
  } finally {
    paused.stop()
  }
  if (all.length > done.length)
    skipped.push(`Only the first ${grouped(maxRequests)} requests were repeated.`)
  return { without: wordsOf(left), replayed, skipped }
}

interface Later {
  readonly request: Request
  readonly step: RecordedStep
  readonly before: World
}

/**
 * The requests to repeat. Skips requests to add a server that no longer starts, and joins consecutive periods
 * of time.
 */
function requestsAfter(left: RecordedStep, later: readonly RecordedStep[]): readonly Later[] {
  const requests: Later[] = []
  const read = requestReader()
  read(left, left.applied.world)
  let before = left.applied.world
  let isAskAwaited = isNewcomer(left)
  for (const step of later) {
    for (const request of read(step, before)) {
      if (isOfSpeed(request)) continue
      const last = requests.at(-1)
      if (isAskAwaited && request.type === 'addServer') isAskAwaited = false
      else if (request.type === 'advance' && last?.request.type === 'advance') {
        const ms = last.request.ms + request.ms
        requests.splice(-1, 1, { ...last, request: { type: 'advance', ms } })
      } else requests.push({ request, step, before })
    }
    before = step.applied.world
  }
  return requests
}

function isNewcomer({ record }: RecordedStep): boolean {
  return record.type === 'newServer'
}

function isOfSpeed({ type }: Request): boolean {
  return type === 'pause' || type === 'play' || type === 'setSpeed'
}

/** Repeats a request. Returns null, or the reason why it is no longer possible. */
async function again(request: Request, then: World, paused: PausedCluster): Promise<string | null> {
  // If the client's message does not exist here, the server gets the same request by hand, in the
  // client's name.
  const renamed = rename(request, then, paused.world()) ?? askedWith(request, then)
  if (renamed === null) return 'there is no such message in flight.'
  try {
    await paused.give(renamed)
    return null
  } catch (error) {
    if (!(error instanceof RequestError)) throw error
    return error.message
  }
}

/** A cluster whose time is paused, and its world. */
interface PausedCluster {
  world(): World
  give(request: Request): Promise<void>
  stop(): void
}

function watch(cluster: Cluster): PausedCluster {
  let world: World | null = null
  let onClientStep: (() => void) | null = null
  const stop = cluster.subscribe((event) => {
    if (event.type === 'world') world = event.world
    if (event.type !== 'records') return
    world = event.world
    if (event.steps.some(({ record }) => record.type === 'clientStep')) onClientStep?.()
  })
  return {
    stop,
    world() {
      if (world === null) throw new Error('the cluster sent no world to its subscriber')
      return world
    },
    /**
     * A client command gets its answer later or never, since its messages must be delivered first.
     */
    async give(request) {
      // Created before the request, because a cluster in one thread reports the step at once.
      const heard = new Promise<void>((resolve) => (onClientStep = resolve))
      const answer = cluster.request(request)
      if (!isSubmitted(request)) return void (await answer)
      answer.catch(tooLate)
      await Promise.race([answer, heard])
    },
  }
}

/** The run ended before the client got its answer. */
function tooLate(): void {}

function wordsOf(step: RecordedStep): string {
  const words = describeStep(step)
  return words === '' ? `Event ${step.event}.` : words
}
