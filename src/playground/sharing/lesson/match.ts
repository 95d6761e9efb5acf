import type { StoryStep } from '../../story/story-step'
import type { Rehearsal } from './rehearsal'
import type { Scene } from './told-run'

/** How a lesson's picture shows a step of the run. */
export interface Match {
  /** A sentence that is true of the picture. */
  readonly sentence: string
  /**
   * own: the lesson's story ends with this step. joined: it has the step, but together with another one, as replies
   * take no time in a lesson. client: only a client of the sandbox does this, such as waiting for a leader.
   */
  readonly type: 'own' | 'joined' | 'client'
  /** How many servers have a role, a term or a log that they didn't have during this step of the run. */
  readonly differing: number
}

const clientKinds = new Set<StoryStep['kind']>(['command', 'outcome', 'load'])

/** Null if the picture doesn't show the step. `since` is the lesson's last event before the lines of this step. */
export function matchOf(stage: Rehearsal, scene: Scene, since: number): Match | null {
  const story = stage.story()
  const last = story.at(-1)
  const { kind, title, sentence } = scene.story.at(-1) ?? scene.step
  const differing = scene.differing(stage.world()).length
  if (last?.kind === kind && last.title === title && last.event > since)
    return { type: 'own', sentence: last.sentence, differing }
  // The run's own sentence is only true of the run's servers.
  if (differing > 0) return null
  const timesIn = (steps: readonly StoryStep[]) =>
    steps.filter((step) => `; ${step.title};`.includes(`; ${title};`)).length
  if (scene.isLinkRule || timesIn(story) >= timesIn(scene.story))
    return { type: 'joined', sentence, differing }
  return clientKinds.has(kind) ? { type: 'client', sentence, differing } : null
}

/** Whether the picture has the run's servers, and has really gone through the step. */
export function isFaithful(match: Match | null): boolean {
  return match !== null && match.differing === 0 && match.type !== 'client'
}

/** Whether the run's own sentence is true of the picture. */
export function isTrue(match: Match | null, { story }: Scene): match is Match {
  return match !== null && match.differing === 0 && match.sentence === story.at(-1)?.sentence
}

/** Orders matches: the lower, the nearer to the run. */
export function faultsOf(match: Match | null, { story }: Scene): number {
  if (match === null) return Infinity
  const isReworded = match.sentence !== story.at(-1)?.sentence
  return 8 * match.differing + { own: 0, joined: 2, client: 4 }[match.type] + Number(isReworded)
}
