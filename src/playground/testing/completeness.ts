import type { Operation } from '../../core/kv/operation'
import { digest } from '../../core/lib/digest'
import { logIndex } from '../../core/raft/index'
import { commandAt, sentIn } from '../../core/server/sent-command'
import type { RecordedStep } from '../../core/world/recorded-step'
import type { World } from '../../core/world/world'
import { inDetail, storyOf } from '../story/story'
import type { StoryStep } from '../story/story-step'
import { extendTimeline, newTimeline } from '../story/timeline/timeline'

/** Something that the story must tell, at this event or later, but before the user's next act. */
interface Duty {
  readonly event: number
  readonly what: string
  readonly isAct: boolean
  readonly words: RegExp
  /** Whether a substep is enough, because its step may end with another server. */
  readonly isDetail?: boolean
  /** Whether a sentence must tell it. A title or a count is not enough. */
  readonly isVital?: boolean
}

export const nothingToTell = 'the run has nothing that a story must tell'

/** Acts that are at most this many events apart may be told as one. */
const sameActEvents = 16

/**
 * What the story of a run leaves out, tells late, or changes after the user has acted. The rules read the records and
 * the decisions themselves, and don't use the story's facts. What is summed up need not be told, except a leader's end.
 */
export function gapsOfStory(first: World, steps: readonly RecordedStep[]): readonly string[] {
  const duties: Duty[] = []
  const kept: StoryStep[] = []
  const retried = new Set<string>()
  let [timeline, before] = [newTimeline(first), first]
  for (const step of steps) {
    const own = [...actsOf(step, before), ...consequencesOf(step, first, retried)]
    if (own.some(({ isAct }) => isAct))
      kept.push(
        ...inBothGrains(storyOf(timeline)).filter(
          ({ event }) => event < step.event - sameActEvents,
        ),
      )
    duties.push(...own)
    timeline = extendTimeline(timeline, step)
    before = step.applied.world
  }
  const story = storyOf(timeline)
  if (duties.length === 0) return [nothingToTell]
  // A sum stands for all that happened since the step before it.
  const stepAfter = (event: number) => story.find((step) => step.event >= event)
  const isCounted = (event: number) => stepAfter(event)?.kind === 'load'
  const untold = duties.filter(({ event, words, isDetail, isVital }) => {
    if (isCounted(event)) return isVital === true && !words.test(stepAfter(event)?.sentence ?? '')
    const end = nextAct(duties, event)
    const isTold = ({ title, sentence }: StoryStep) =>
      words.test(isVital === true ? sentence : `${title}. ${sentence}`)
    const parts = isDetail === true ? inBothGrains(story) : story
    return !parts.some((step) => event <= step.event && step.event < end && isTold(step))
  })
  const moved = [...new Set(kept)].filter(
    (old) =>
      !inBothGrains(story).some(
        ({ event, sentence }) => event === old.event && sentence === old.sentence,
      ),
  )
  return [
    ...[...untold, ...untoldWaits(steps, story).filter(({ event }) => !isCounted(event))].map(
      ({ event, what }) => `${event}: ${what}`,
    ),
    ...moved.filter(({ event }) => !isCounted(event)).map((step) => `moved: ${step.sentence}`),
  ]
}

function inBothGrains(story: readonly StoryStep[]): readonly StoryStep[] {
  return [...story, ...inDetail(story)]
}

/** The commands that are open for two election timeouts, without a step by then that says what they wait for. */
function untoldWaits(
  steps: readonly RecordedStep[],
  story: readonly StoryStep[],
): readonly Pick<Duty, 'event' | 'what'>[] {
  const sentAt = new Map<string, number>()
  const checked = new Set<string>()
  const words = /waits|which is (?:down|frozen)|committed once|again/u
  return steps.flatMap(({ event: now, applied: { world } }) =>
    Object.entries(world.clients).flatMap(([client, { pending }]) =>
      pending.flatMap(({ serial, submittedAt, operation }) => {
        const id = `${client} ${serial}`
        const event = sentAt.get(id) ?? now
        sentAt.set(id, event)
        const isLong = world.at - submittedAt > 2 * world.options.electionTimeoutMax
        if (!isLong || !isFirst(checked, id)) return []
        const isTold = story
          .filter((step) => event <= step.event && step.from <= now)
          .map(({ title, sentence }) => `${title}. ${sentence}`)
          .some((text) => named(operation.key).test(text) && words.test(text))
        return isTold ? [] : { event, what: `the long wait of ${id}` }
      }),
    ),
  )
}

/** The first act after an event that is not a part of the same one. */
function nextAct(duties: readonly Duty[], event: number): number {
  let last = event
  for (const duty of duties) {
    if (!duty.isAct || duty.event <= event) continue
    if (duty.event - last > sameActEvents) return duty.event
    last = duty.event
  }
  return Infinity
}

function actsOf({ record, applied, event }: RecordedStep, before: World): readonly Duty[] {
  const act = (what: string, words: RegExp): Duty => ({ event, what, isAct: true, words })
  const command = ({ key }: Pick<Operation, 'key'>) => act(`a command for ${key}`, named(key))
  switch (record.type) {
    case 'crash':
    case 'freeze':
    case 'thaw':
      return [act(`${record.type} of ${record.server}`, named(record.server))]
    case 'boot':
      return record.incarnation > 1
        ? [act(`restart of ${record.server}`, named(record.server))]
        : []
    case 'links': {
      const isSame = digest(before.links.cuts) === digest(record.links.cuts)
      return isSame ? [] : [act('a change of links', /link|partition|heals/u)]
    }
    case 'clientStep':
      return record.inputs.flatMap((each) =>
        each.type === 'submit' ? command(each.operation) : [],
      )
    case 'step':
      return [
        ...record.inputs.flatMap((input) => {
          if (input.type !== 'ask' || input.ask.type !== 'request') return []
          const { request } = input.ask
          const sent = request.type === 'ClientRead' ? request : sentIn(request.command)?.operation
          return sent === undefined ? [] : command(sent)
        }),
        ...applied.decisions.flatMap((each) => {
          if (each.type === 'timedOut' && each.isEarly)
            return {
              ...act(`a timeout of ${record.server}`, campaignOf(record.server)),
              isDetail: true,
            }
          if (each.type !== 'asked') return []
          if (each.outcome.type === 'refused') return act('a refusal', /refuses/u)
          return 'server' in each.ask ? act('a change of members', named(each.ask.server)) : []
        }),
      ]
    default:
      return []
  }
}

/** Wins, ends of leaders, entries that wait for a newer one, and the first retry of each command. */
function consequencesOf(step: RecordedStep, first: World, retried: Set<string>): readonly Duty[] {
  const { record, applied, event } = step
  const raft = record.type === 'step' ? applied.world.servers[record.server]?.server?.raft : null
  if (raft == null) return []
  const duty = (what: string, words: RegExp): Duty => ({ event, what, isAct: false, words })
  return applied.decisions.flatMap((decision) => {
    if (decision.type === 'becameLeader')
      return duty(`the win of ${raft.id}`, new RegExp(`${raft.id} wins term ${decision.term}`, 'u'))
    if (decision.type === 'becameFollower' && decision.wasRole === 'leader')
      return {
        ...duty(`the end of ${raft.id}`, /steps down|stepped down|hands over|take over/u),
        isVital: true,
      }
    if (decision.type === 'commitWaits' && decision.index > applied.world.committed.index)
      return isFirst(retried, `term ${decision.term}`) ? duty('a wait', /may not commit/u) : []
    if (decision.type !== 'applied' || !decision.isRetry || raft.role.type !== 'leader') return []
    const id = commandAt(raft.log, logIndex(decision.index))?.id ?? ''
    return decision.index > first.committed.index && isFirst(retried, id)
      ? duty(`the retry of ${id}`, /not execute it again|only once|is a retry/u)
      : []
  })
}

function isFirst(seen: Set<string>, key: string): boolean {
  return seen.size < seen.add(key).size
}

function campaignOf(server: string): RegExp {
  return new RegExp(`${server}(?:, S\\d+| and S\\d+)* (?:times? out|asks?)`, 'u')
}

function named(name: string): RegExp {
  return new RegExp(name.replaceAll(/\W/gu, '.').slice(0, 10), 'u')
}
