import { serverId, type RaftNode } from '../../core/raft/index'
import type { RecordedStep } from '../../core/world/recorded-step'
import type { World } from '../../core/world/world'

/** What a sentence is compared with: the run up to its step's moment. */
export interface Facts {
  readonly world: World
  readonly past: readonly RecordedStep[]
}

/** A claim as the story words it, and whether it is true. `parts` are the groups of the pattern. */
export type Claim = readonly [
  pattern: RegExp,
  isTrue: (facts: Facts, ...parts: string[]) => boolean,
]

export const names = String.raw`(S\d+(?:(?:, | and )S\d+)*)`
export const about = (words: string) => new RegExp(`${names} ${words}`, 'u')

export function listOf(ids: string): readonly string[] {
  return ids.split(/, | and /u)
}

export function raftOf({ servers }: World, id: string): RaftNode | undefined {
  return servers[serverId(id)]?.server?.raft
}

type Decision = RecordedStep['applied']['decisions'][number]

/** The decisions of one type so far, of one server or of all. */
export function decisionsOf<Type extends Decision['type']>(
  { past }: Pick<Facts, 'past'>,
  type: Type,
  id?: string,
): readonly Extract<Decision, { type: Type }>[] {
  return past
    .filter(({ record }) => record.type === 'step' && (id === undefined || record.server === id))
    .flatMap(({ applied }) => applied.decisions)
    .filter((each): each is Extract<Decision, { type: Type }> => each.type === type)
}
