import { expect, it } from 'vitest'

import { decodeCommand } from '../../../core/kv/command'
import {
  defaultRaftOptions,
  entriesBetween,
  lastIndex,
  logIndex,
  serverId,
} from '../../../core/raft/index'
import { logOf } from '../../../core/world/queries'
import type { InFlight, ServerSlot, World } from '../../../core/world/world'
import { queueOf } from '../../../runtime/cluster/paused'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { lessonMoments } from '../../../runtime/scenario/run/lesson-moments'
import { mixedActs, runOf } from '../../testing/acted-run'
import { linkedRun } from '../../testing/linked-run'
import { lessonOf } from './run-lesson'
import type { ToldRun } from './told-run'

it('shows the run’s servers, messages and commands where a leader took a command and a timeout at once', async () => {
  const run = await linkedRun('command-with-heartbeat')
  const { text, form } = await lessonOf(run)
  expect(form).toBe('exact')
  expect(await falseSlides(text, run)).toEqual([])
  // A command that the sentence names has arrived, so it has a card.
  expect(text).toMatch(/^get \S+ x @S2 .*\nsay "A client sends get x to S2/mu)
  // The client gives up after a redirect of its retry. A card would show that redirect as the result.
  expect(text).toMatch(/^restart S2$[^]*^say "The client gives up/mu)
  expect(text).not.toMatch(/^restart S2$[^]*^cas \S+ x=1 old/mu)
})

it('shows a waiting command in the logs that its sentence counts, before the client retries at the new leader', async () => {
  const run = await linkedRun('retry-at-new-leader')
  const waiting = run.scenes.findIndex(({ step }) => step.sentence.includes('logs of 2 of 5'))
  const parsed = parseScenario((await lessonOf(run)).text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const slides = (await lessonMoments(parsed.scenario)).slice(1)
  expect(slides.length).toBe(run.scenes.length)
  const lengths = Object.values(slides[waiting]?.servers ?? {})
    .map(logOf)
    .map(lastIndex)
  expect(lengths).toEqual([4, 4, 4, 4, 4])
})

it.each([22, 31])(
  'shows the servers and the messages of a run with mixed faults: seed %i',
  async (seed) => {
    const run = await runOf(mixedActs(seed), seed, defaultRaftOptions)
    const { text } = await lessonOf(run)
    expect(await falseSlides(text, run)).toEqual([])
  },
)

/** Plays a lesson, and lists what its slides show although the run doesn't have it during that step. */
async function falseSlides(text: string, run: ToldRun): Promise<readonly string[]> {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const slides = (await lessonMoments(parsed.scenario)).slice(1)
  expect(slides.length).toBe(run.scenes.length)
  return slides.flatMap((slide, i) => {
    const during = worldsDuring(run, i)
    const known = new Set(during.flatMap((world) => Object.values(world.servers).map(serverText)))
    const servers = Object.values(slide.servers).map(serverText)
    const early = sentAfterWrites(run, i).map(kindOf)
    const faults = [
      ...servers.filter((server) => !known.has(server)),
      ...surplusMessages(slide, during).filter((kind) => !early.includes(kind)),
    ]
    return faults.map((fault) => `slide ${i + 2}: ${fault}`)
  })
}

/** What the servers send once the writes of a step's moment are complete. A lesson's writes take no time. */
function sentAfterWrites({ steps, scenes }: ToldRun, i: number): readonly InFlight[] {
  const { world } = scenes[i] ?? expect.fail('the run has this step')
  const writers = Object.values(world.servers).filter(({ server }) => server?.writing != null)
  return writers.flatMap(({ id }) => {
    const completion = steps.find(
      ({ event, record }) =>
        event > world.count &&
        record.type === 'step' &&
        record.server === id &&
        record.inputs.some(({ type }) => type === 'stored'),
    )
    return completion?.applied.sent ?? []
  })
}

/** The worlds of a run from the moment of a step until the next step begins. */
function worldsDuring({ steps, scenes }: ToldRun, i: number): readonly World[] {
  const [from = 0, next = Infinity] = [scenes[i]?.step.event, scenes[i + 1]?.step.from]
  const during = steps.filter(({ event }) => event === from || (event > from && event < next))
  return during.map(({ applied }) => applied.world)
}

/** A lesson may leave out a client's retries, so they count neither as entries nor as committed. */
function serverText(slot: ServerSlot): string {
  const { role, currentTerm, commitIndex = 0 } = slot.server?.raft ?? {}
  const log = logOf(slot)
  const first = logIndex(log.baseIndex + 1)
  const all = entriesBetween(log, first, lastIndex(log)).map((entry, i) => {
    const command = entry.type === 'command' ? decodeCommand(entry.command) : null
    const id = command === null ? i : `${entry.term} ${command.client} ${command.serial}`
    return { id, index: first + i, text: `${entry.term}:${command?.type ?? entry.type}` }
  })
  const kept = all.filter(({ id }, i) => all.findIndex((each) => each.id === id) === i)
  const open = kept.filter(({ index }) => index > commitIndex).length
  const texts = kept.map(({ text }) => text).join(' ')
  return `${slot.id} ${role?.type ?? 'down'} in term ${currentTerm}, ${open} not committed [${texts}]`
}

/** The kinds of messages of which a slide has more in flight than the run has at any moment of the step. */
function surplusMessages(slide: World, during: readonly World[]): readonly string[] {
  const shown = messageKinds(slide)
  const recorded = during.map(messageKinds)
  const timesIn = (kinds: readonly string[], kind: string) =>
    kinds.filter((each) => each === kind).length
  return [...new Set(shown)].filter((kind) =>
    recorded.every((kinds) => timesIn(kinds, kind) < timesIn(shown, kind)),
  )
}

/** The picture doesn't draw the messages that wait for a server which is down. */
function messageKinds(world: World): readonly string[] {
  const isDrawn = ({ to, isStray }: InFlight) =>
    !isStray && world.servers[serverId(to)]?.server != null
  return queueOf(world).filter(isDrawn).map(kindOf)
}

function kindOf({ from, to, message }: InFlight): string {
  return `${message.type} ${from}>${to} ${'term' in message ? message.term : ''}`
}
