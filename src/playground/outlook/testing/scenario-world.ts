import type { World } from '../../../core/world/world'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { lessonMoments } from '../../../runtime/scenario/testing/lesson-moments'

/** The world at the end of a scenario. */
export async function worldAfter(text: string): Promise<World> {
  const parsed = parseScenario(`${text}\nsay "The end."`)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const [world] = await lessonMoments(parsed.scenario)
  if (world === undefined) throw new Error('The scenario has no step.')
  return world
}
