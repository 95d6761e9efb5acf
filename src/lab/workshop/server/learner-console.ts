import { ellipsize } from '../../../core/lib/printable'
import { limits } from '../limits'
import { show } from './learner-values'

const printing = 'log info debug warn error trace table dir dirxml group groupCollapsed'.split(' ')
/** A run has no clock, no profiler and no screen to clear. */
const silent = 'groupEnd clear time timeLog timeEnd timeStamp profile profileEnd'.split(' ')

/** A server's `console`. `output` gets a function, because most runs are not shown and need no text. */
export function createConsole(output: (text: () => string) => void): object {
  const counts = new Map<unknown, number>()
  const print = (...values: unknown[]): void => output(() => format(values))
  const methods: Record<string, unknown> = {
    assert(condition: unknown, ...values: unknown[]): void {
      if (!condition) output(() => `Assertion failed. ${format(values)}`.trim())
    },
    count(label = 'default'): void {
      counts.set(label, (counts.get(label) ?? 0) + 1)
      print('%s: %d', label, counts.get(label))
    },
    countReset(label = 'default'): void {
      counts.delete(label)
    },
  }
  for (const name of printing) methods[name] = print
  for (const name of silent) methods[name] = () => {}
  return methods
}

function format(values: readonly unknown[]): string {
  const max = limits.consoleLineCharacters
  const [first = '', ...rest] = values.map((each) =>
    typeof each === 'string' ? each : show(each, max),
  )
  const filled = first.replaceAll(/%[sdifoOc]/g, (specifier) => {
    const text = typeof values[0] === 'string' ? rest.shift() : undefined
    if (text === undefined) return specifier
    return specifier === '%c' ? '' : text
  })
  return ellipsize([filled, ...rest].join(' '), max)
}
