import { demoIn, formatLink, linkQuery, queryOf, withoutFinalSigns } from '../../route'
import { longest, readName } from '../../runtime/recording/shared-run'
import { findDemo } from '../demos/demos'

/** What the person who shares something says about it. */
export interface LinkWords {
  readonly title: string | null
  readonly note: string | null
}

/** A scenario in the fragment of an address, as URI-encoded text: `#/scenario?length=…&text=…`. */
export interface ScenarioLink {
  readonly text: string
  /** The number of characters that the text was written with. Null in older links, and in those that people write. */
  readonly length: number | null
  /** The step to begin with if the scenario is a lesson, as the link has it. */
  readonly step: string | null
  /** The same link without the step. */
  readonly whole: string
}

/** The length comes first, so that a link that has lost its end still has it. */
export function scenarioLink(text: string): string {
  const fields = new URLSearchParams({ length: String(text.length), text })
  return formatLink('scenario', fields.toString())
}

/** Null if the fragment is something else. Any text is accepted here. */
export function parseScenarioLink(fragment: string): ScenarioLink | null {
  if (linkQuery('scenario', fragment) === null) return null
  const fields = queryOf(fragment)
  const label = fields.get('step')
  const step = label === null ? null : withoutFinalSigns(label)
  fields.delete('step')
  const whole = formatLink('scenario', fields.toString())
  const length = Number(fields.get('length')) || null
  return { text: fields.get('text') ?? '', length, step, whole }
}

/** The title and the note of a link to a scenario, a run or a demo. */
export function wordsIn(fragment: string): LinkWords {
  const demo = findDemo(demoIn(fragment))
  if (demo !== undefined) return { title: demo.title, note: demo.question }
  const fields = queryOf(fragment)
  const read = (name: keyof LinkWords) => readName(fields.get(name), longest[name])
  return { title: read('title'), note: read('note') }
}

/** Adds a title and a note to a link. Empty ones are left out. */
export function withWords(
  link: string,
  { title = '', note = '' }: Readonly<Partial<Record<keyof LinkWords, string>>>,
): string {
  const fields = Object.entries({ title, note }).filter(([, text]) => text.trim() !== '')
  return fields.length === 0 ? link : `${link}&${new URLSearchParams(fields).toString()}`
}
