import { assert } from '../../core/lib/assert'
import { brief } from '../../core/lib/near-word'
import { RequestError } from '../../core/lib/request-error'
import { fragmentIn, fragmentOf, parseRoute } from '../../route'
import type { Board } from '../../runtime/board/board'
import type { SharedRun } from '../../runtime/recording/shared-run'
import { parseScenario } from '../../runtime/scenario/language/parse'
import type { ScenarioError } from '../../runtime/scenario/language/reading'
import type { Scenario } from '../../runtime/scenario/language/syntax'
import { boardOfLink } from '../board/run-board'
import { openLink } from '../sharing/read-run-link'
import { readScenarioLink } from '../sharing/read-scenario-link'
import { openRunText } from '../sharing/share-run'

/** What `raft.open` takes. */
type Source =
  | { readonly type: 'board'; readonly board: Board }
  | { readonly type: 'scenario'; readonly scenario: Scenario }
  | { readonly type: 'run'; readonly run: SharedRun }

/** Reads a link, the text of a run's file, or a scenario. Rejects with one sentence. */
export async function readSource(source: string): Promise<Source> {
  const text = String(source).trim()
  const fragment = fragmentIn(text) ?? fragmentOf(text)
  const page = parseRoute(fragment ?? '')
  if (page?.page === 'link' && page.kind === 'board')
    return { type: 'board', board: boardOfLink(page.link) }
  const link = fragment === null ? null : readScenarioLink(fragment)
  if (link !== null || (fragment === null && !/^[{<]/.test(text)))
    return { type: 'scenario', scenario: readScenario(link?.text ?? text) }
  const opened = await (fragment === null ? openRunText(text) : openLink(fragment))
  if (opened === null) throw new RequestError(`${brief(text)} is no link to a run or scenario.`)
  if (opened.type === 'refused') throw new RequestError(opened.refusal)
  return { type: 'run', run: opened.run }
}

export function readScenario(text: string): Scenario {
  const parsed = parseScenario(text)
  if (parsed.type === 'ok') return parsed.scenario
  const [first] = parsed.errors
  assert(first !== undefined, 'a bad scenario has an error')
  throw lineError(first)
}

export function lineError({ line, column, sentence }: ScenarioError): RequestError {
  return new RequestError(`Line ${line}, column ${column}: ${sentence}`)
}
