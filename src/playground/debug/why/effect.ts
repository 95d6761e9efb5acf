import { termAt } from '../../../core/raft/index'
import { logOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import type { Selection } from '../../../runtime/recording/shared-run'
import type { Fact } from '../../story/facts/fact'
import { lastFact } from '../../story/timeline/plot-versions'
import type { Timeline } from '../../story/timeline/timeline-data'
import { subjectOf } from './path'

export interface Effect {
  readonly event: number
  readonly subject?: string | undefined
}

/** The event at which something that is selected became what it is in a world. Null if the story has no fact about it. */
export function effectOf(
  selection: Selection,
  { plot, mistakes, violations }: Timeline,
  world: World | null,
): Effect | null {
  if (selection.type === 'event') {
    if (violations.some(({ event }) => event === selection.event)) return selection
    // A mistake is shown in the chain of its symptom.
    const mistake = mistakes.find(({ event }) => event === selection.event)
    return { event: mistake?.symptomAt ?? selection.event }
  }
  if (world === null) return null
  const isServer = selection.type === 'server'
  if (isServer && world.servers[selection.server]?.server?.raft.role.type !== 'leader') return null
  const fact = lastFact(plot, world.count, (each) => isAbout(each, selection, world))
  return fact === undefined ? null : { event: fact.event, subject: subjectOf(fact) }
}

function isAbout(fact: Fact, selection: Selection, { servers }: World): boolean {
  switch (selection.type) {
    case 'server': {
      const raft = servers[selection.server]?.server?.raft
      if (fact.type !== 'vote' || fact.news.type !== 'won') return false
      return fact.news.server === selection.server && fact.news.term === raft?.currentTerm
    }
    case 'entry': {
      const slot = servers[selection.server]
      if (fact.type !== 'command' || !['appended', 'committed'].includes(fact.stage)) return false
      const entry = fact.command.kind === 'write' ? fact.command.entry : null
      return (
        entry?.index === selection.index &&
        !!slot &&
        termAt(logOf(slot), entry.index) === entry.term
      )
    }
    case 'client': {
      // The client does not wait until followers learn of the commit.
      if (fact.type !== 'command' || fact.stage === 'learned') return false
      const { client, serial } = selection
      const { id } = fact.command
      return serial === undefined ? id.startsWith(`${client} `) : id === `${client} ${serial}`
    }
    default:
      return false
  }
}
