import { printLine } from '../language/print'
import type { Scenario } from '../language/syntax'

export function printScenario({ lines }: Scenario): string {
  return lines.map((line) => `${printLine(line)}\n`).join('')
}
