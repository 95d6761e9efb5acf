import { parseScenarioLink } from '../../debug/sharing/scenario-link'
import { parseScenario } from '../../scenario/language/parse'
import { isTooLong } from '../../scenario/language/words'
import { isLesson } from '../../scenario/lesson/lesson'
import { resumeLesson } from '../../store/address'
import { addNotice } from '../../store/cluster-store'
import { openScenario, tooLong } from '../../store/scenario-store'
import type { Stores } from '../parts/stores'

/**
 * Opens a link to a scenario. One with sentences is a lesson, and any other one runs beside its text. The user's own
 * cluster waits meanwhile.
 */
export async function openScenarioLink(fragment: string, stores: Stores): Promise<void> {
  const link = parseScenarioLink(fragment)
  if (link === null) return
  const { cluster, clusterStore, viewStore } = stores
  const { text, step, whole } = link
  if (isTooLong(text)) return addNotice(clusterStore, tooLong)
  const parsed = parseScenario(text)
  if (parsed.type === 'ok' && isLesson(parsed.scenario)) {
    resumeLesson(whole, step)
    viewStore.setState({ mode: 'learn', hasStarted: true })
    return
  }
  openScenario(text, 'linked')
  viewStore.setState({ mode: 'debug', debugTab: 'scenario', hasStarted: true })
  if (parsed.type === 'bad') {
    const [{ line, column, sentence } = { line: 1, column: 1, sentence: '' }] = parsed.errors
    addNotice(
      clusterStore,
      `The scenario of this link has an error in line ${line}, column ${column}: ${shortened(sentence)}`,
    )
    return
  }
  const { clearScenarioRun, runScenarioHere } = await import('../scenarios/scenario-run')
  clearScenarioRun()
  runScenarioHere('run', { parsed: parsed.scenario, text }, cluster)
}

/** Without most of a long list of words. The editor offers all of them. */
function shortened(sentence: string): string {
  return sentence.replace(/((?:[^,]+, ){3})(?:[^,]+, ){3,}not/u, '$1…, not')
}
