import { RequestError } from '../../../core/lib/request-error'
import { readScenarioLink } from '../../../playground/sharing/read-scenario-link'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { isTooLong } from '../../../runtime/scenario/language/words'
import { isLesson } from '../../../deck/lesson'
import { withSavedAnswers } from '../../../playground/store/address'
import { addNotice } from '../../../playground/store/cluster-store'
import { debugPage, lessonPage, parseStepLabel, type Page } from '../../../route'
import { savedMomentOf } from '../../../playground/store/page-moment'
import { scenarioRunStore } from '../../../playground/store/scenario-run-store'
import { linkedName, openScenario, tooLong } from '../../../playground/store/scenario-store'
import { until } from '../../../playground/store/until'
import type { Stores } from '../../parts/stores'

/**
 * Opens a link to a scenario, and returns its page. One with sentences is a lesson, and any other one runs beside its
 * text.
 */
export async function openScenarioLink(fragment: string, stores: Stores): Promise<Page> {
  const link = readScenarioLink(fragment)
  if (link === null) throw new RequestError('This link contains no scenario.')
  const { cluster, clusterStore } = stores
  const { text, step, whole } = link
  if (isTooLong(text)) throw new RequestError(tooLong)
  const parsed = parseScenario(text)
  if (parsed.type === 'ok' && isLesson(parsed.scenario))
    return withSavedAnswers(lessonPage(whole, parseStepLabel(step)))
  openScenario(text, linkedName)
  const page = debugPage('scenario', fragment)
  if (parsed.type === 'bad') {
    const [{ line, column, sentence } = { line: 1, column: 1, sentence: '' }] = parsed.errors
    // Without a length, only a last line that is unfinished suggests that the link has lost its end.
    const mayBeCut =
      link.length === null && parsed.errors.some((each) => each.line === text.split('\n').length)
    const advice = mayBeCut ? ' The link ends in an unfinished line, so it may be cut off.' : ''
    addNotice(
      clusterStore,
      `The scenario of this link has an error in line ${line}, column ${column}: ${shortened(sentence)}${advice}`,
    )
    // The page needs servers to draw. A frame shows only the error.
    if (stores.place !== undefined) await cluster.requestLive({ type: 'newCluster', servers: 5 })
    return page
  }
  const { clearScenarioRun, runScenarioHere } =
    await import('../../playground/scenarios/scenario-run')
  clearScenarioRun()
  const before = cluster.state().live
  runScenarioHere('run', { parsed: parsed.scenario, text }, cluster)
  // A saved moment can only be shown once the scenario has got there.
  const needsEnd = savedMomentOf(fragment)?.past != null
  await until(scenarioRunStore, ({ run, branch, problem }) => {
    const hasServers = branch !== before && !needsEnd
    return problem !== null || (run !== null && (hasServers || run.status !== 'running'))
  })
  return page
}

/** Without most of a long list of words. The editor offers all of them. */
function shortened(sentence: string): string {
  return sentence.replace(/((?:[^,]+, ){3})(?:[^,]+, ){3,}not/u, '$1…, not')
}
