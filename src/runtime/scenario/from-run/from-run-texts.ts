import { shortened } from '../../../core/explain/words'
import { isKey } from '../../../core/kv/operation'

/** Rewrites keys and values that the scenario language can't hold. Different texts stay different. */
export interface TextWriter {
  readonly key: (key: string) => string
  /** `,` and `~` are only allowed outside lists. */
  readonly value: (value: string, isInList?: boolean) => string
}

/** A line has at most two thousand characters. */
const maxValueLength = 1000

/** `note` gets a sentence for each text that is changed. */
export function createTextWriter(note: (sentence: string) => void): TextWriter {
  const noteFor = (kind: string) => (text: string, name: string) =>
    note(`The ${kind} ${JSON.stringify(shortened(text))} is written as ${shortened(name)}.`)
  const keys = createRenamer('_', noteFor('key'))
  const values = createRenamer('_', noteFor('value'))
  return {
    key(key) {
      const written = key.replace(/[=~,@#\s\p{Cc}\p{Cf}\p{Cs}]/gu, '_')
      return keys(key, isKey(written) ? written : 'key')
    },
    value(value, isInList = false) {
      const written = (isInList ? value.replace(/[,~]/g, '_') : value).replace(
        /[#\s\p{Cc}\p{Cf}\p{Cs}]/gu,
        '_',
      )
      if (written === 'nil') return values(value, 'nil_')
      return values(value, written.length <= maxValueLength ? written : 'long')
    },
  }
}

/** Gives each text a name of its own. A name that is taken gets `separator` and a number. */
export function createRenamer(
  separator: string,
  onRename?: (text: string, name: string) => void,
): (text: string, wanted: string) => string {
  const renamed = new Map<string, string>()
  const taken = new Set<string>()
  return (text, wanted) => {
    const known = renamed.get(text)
    if (known !== undefined) return known
    let name = wanted
    for (let n = 2; taken.has(name); n++) name = `${wanted}${separator}${n}`
    renamed.set(text, name)
    taken.add(name)
    if (name !== text) onRename?.(text, name)
    return name
  }
}
