import { usualParts, type PicturePart } from '../../runtime/scenario/language/picture-parts'
import { parseScenario } from '../../runtime/scenario/language/parse'
import { clientOf, type Scenario, type Statement } from '../../runtime/scenario/language/syntax'
import type { Demo } from './demos'

const files = import.meta.glob<string>('./*.raft', {
  query: '?raw',
  import: 'default',
  eager: true,
})

export function textOfDemo({ name }: Demo): string {
  return files[`./${name}.raft`] ?? ''
}

export function scenarioOfDemo(demo: Demo): Scenario {
  const parsed = parseScenario(textOfDemo(demo))
  if (parsed.type === 'bad') throw new Error(`The demo ${demo.name} has an error.`)
  // A teacher's first write must not begin with the opening of a session.
  return { ...parsed.scenario, hasPageSession: true }
}

/** What the picture of a demo or a “what if” draws. */
export interface Cast {
  /** How many clients take part. */
  readonly clients: number
  readonly parts: readonly PicturePart[]
}

/** A `show` or `hide` line counts for all slides. */
export function castOfDemo(demo: Demo): Cast {
  const statements = scenarioOfDemo(demo).lines.flatMap(({ statement }) => statement ?? [])
  return { clients: clientsIn(statements), parts: partsIn(statements) }
}

function clientsIn(statements: readonly Statement[]): number {
  const clients = statements.flatMap((each) =>
    each.type === 'write' || each.type === 'read' ? clientOf(each.name) : [],
  )
  return new Set(clients).size
}

function partsIn(statements: readonly Statement[]): readonly PicturePart[] {
  const named = (type: 'show' | 'hide') =>
    statements.flatMap((each) => (each.type === type ? each.parts : []))
  return [...usualParts, ...named('show')].filter((part) => !named('hide').includes(part))
}
