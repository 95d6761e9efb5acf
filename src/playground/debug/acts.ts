import { isSubmitted, type Request } from '../../core/world/request'
import { isInPast, type Audience, type Debugger } from './debugger'

type Acting = Pick<Debugger, 'request' | 'fork' | 'continueBranch' | 'replayWithout' | 'move'>

/** These change how time passes, and nothing that happens in it. */
const aboutTime: ReadonlySet<Request['type']> = new Set(['play', 'pause', 'setSpeed'])

/** Wraps the calls by which the user changes the live branch or begins one, and tells the listeners of each such act. */
export function withActs(
  cluster: Acting & Pick<Debugger, 'state' | 'settled'>,
): Acting & Pick<Debugger, 'subscribeToActs'> {
  const listeners = new Set<(request: Request | null) => void>()

  function tell(audience: Audience = 'screen', request: Request | null = null): void {
    if (audience === 'screen') for (const listener of listeners) listener(request)
  }

  /** A request in the past may have been refused, or may have led to a branch that has it already. */
  function tellIfPresent(audience: Audience | undefined, request: Request): void {
    if (!isInPast(cluster.state())) tell(audience, request)
  }

  return {
    subscribeToActs(listener) {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    request(request, audience) {
      const answer = cluster.request(request, audience)
      // A script's request may be of any type, or none.
      if (audience === 'script' || aboutTime.has(request?.type)) return answer
      // A command may get its answer only much later.
      const taken = request && isSubmitted(request) ? cluster.settled() : answer
      // The caller gets the error.
      taken.then(() => tellIfPresent(audience, request)).catch(() => undefined)
      return answer
    },
    fork: (audience) => cluster.fork().then(() => tell(audience)),
    continueBranch: (branch, audience) => cluster.continueBranch(branch).then(() => tell(audience)),
    replayWithout: (event, mistake, audience) =>
      cluster.replayWithout(event, mistake, audience).then(() => tell(audience)),
    async move(to, finishesCommit, audience) {
      const { live } = cluster.state()
      await cluster.move(to, finishesCommit, audience)
      if (cluster.state().live !== live) tell(audience)
    },
  }
}
