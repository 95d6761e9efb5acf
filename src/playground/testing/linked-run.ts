import { readFileSync } from 'node:fs'

import { newWorld } from '../../core/world/new-world'
import type { RecordedStep } from '../../core/world/recorded-step'
import { replay, type Recorded } from '../../core/world/replay'
import type { World } from '../../core/world/world'
import { finish } from '../../runtime/recording/shared-run'
import { storyOfRun } from '../sharing/lesson/run-lesson'
import { openLink } from '../sharing/read-run-link'
import type { StoryStep } from '../story/story-step'

/** A recording with its events and its story. */
export interface ToldRun extends Recorded {
  readonly first: World
  readonly steps: readonly RecordedStep[]
  readonly story: readonly StoryStep[]
}

export function toldRun(run: Recorded): ToldRun {
  const { header, records, stood } = run
  const { story } = finish(storyOfRun(run))
  return { header, records, stood, first: newWorld(header), steps: [...replay(run)], story }
}

/** The run of a link in this folder. */
export function linkedRun(name: string): Promise<ToldRun> {
  return runOfLink(readFileSync(`src/playground/testing/${name}.link.txt`, 'utf8').trim())
}

export async function runOfLink(link: string): Promise<ToldRun> {
  const opened = await openLink(link)
  if (opened?.type !== 'opened') throw new Error('the link opens')
  return toldRun(opened.run)
}
