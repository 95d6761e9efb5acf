import { append, emptyList } from '../../../core/lib/persistent-list'
import type { Stretch, TimelineMark } from '../../../playground/story/timeline/mark'
import { noAnswers, noPlot } from '../../../playground/story/timeline/teller'
import type { Timeline } from '../../../playground/story/timeline/timeline-data'
import { unobserved, type TraceRun } from '../../judge/trace-run/trace-run'

const listOf = <T>(items: readonly T[]) => append(emptyList<T>(), items)

/**
 * The timeline of a trace. Its axis has line numbers and no times. A server whose role is unknown gets the thin bar of a
 * follower, without a colour if its term is unknown too.
 */
export function traceTimeline({ servers, steps }: TraceRun): Timeline {
  const lanes = new Map(
    servers.map((name): [string, Stretch[]] => [name, [{ event: 0, role: 'follower', term: 0 }]]),
  )
  const marks: TimelineMark[] = []
  const commits: number[] = []
  const cuts: { event: number; links: string[] }[] = []
  let committed = 0
  for (const step of steps) {
    const { event, node: server } = step
    if (step.type === 'partition' || step.type === 'heal') {
      marks.push({ type: step.type === 'heal' ? 'heal' : 'cut', event })
      cuts.push({ event, links: step.type === 'heal' ? [] : [step.note] })
    }
    if (server === null) continue
    const now = step.servers.get(server) ?? unobserved
    const [role, term] = [now.role ?? 'follower', now.term ?? 0]
    const last = lanes.get(server)?.at(-1)
    if (now.commit !== null && now.commit > committed) {
      committed = now.commit
      commits.push(event)
    }
    if (last === undefined || (last.role === role && last.term === term)) continue
    lanes.get(server)?.push({ event, role, term })
    if (role !== 'follower' || last.role === 'down')
      marks.push({ type: 'role', event, server, role, was: last.role, term })
  }
  const end = steps.at(-1)?.event ?? 0
  return {
    first: { event: steps[0]?.event ?? 0, at: NaN },
    last: { event: end, at: NaN },
    lanes: Object.fromEntries([...lanes].map(([name, lane]) => [name, listOf(lane)])),
    cuts: listOf(cuts),
    // Without the last mark, the end would be called "only heartbeats".
    marks: listOf([...marks, { type: 'note', event: end, text: 'the trace ends' }]),
    commits: listOf(commits),
    asked: emptyList(),
    answered: emptyList(),
    quiets: emptyList(),
    violations: steps
      .filter(({ mark }) => mark === 'forbidden')
      .map(({ event }) => ({ type: 'violation', event, invariant: 'a rule' })),
    mistakes: [],
    answers: noAnswers,
    plot: noPlot,
    samples: emptyList(),
    sampledEvery: 1,
  }
}
