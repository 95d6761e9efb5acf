import * as v from 'valibot'

import { optionList, raftOptions, type RaftOption } from '../raft/index'
import { maxCounted, maxServers } from './bounds'

/*
 * The parts that schemas for requests, files, links and the browser's storage share. They are separate from the
 * other schemas because the page needs them when it starts. Their messages say what is expected: see
 * `request-schemas.ts`.
 */

export const number = (min: number, max: number, unit = '') => {
  const range = `a number from ${min} to ${max}${unit}`
  return v.pipe(v.number(range), v.minValue(min, range), v.maxValue(max, range))
}
export const whole = (min: number, max: number, unit = '') => {
  const range = `a whole number from ${min} to ${max}${unit}`
  return v.pipe(v.number(range), v.integer(range), v.minValue(min, range), v.maxValue(max, range))
}
export const oneOf = <const Name extends string>(...names: readonly Name[]) =>
  v.picklist(names, `${names.slice(0, -1).join(', ')} or ${names.at(-1)}`)

/** Numbers that count something: entries, terms, indexes, events, bytes. */
export const count = whole(0, maxCounted)
export const flag = v.boolean('true or false')
export const server = v.pipe(v.string(), v.regex(/^S[1-9]$/))
export const servers = v.pipe(v.array(server), v.maxLength(maxServers))
export const readMode = oneOf(...raftOptions.reads.choices)

/**
 * The allowed values of an option. Requests have narrower limits than recorded runs, which may come from
 * another version.
 */
export function optionSchema(option: RaftOption, holder: 'request' | 'run') {
  const isRequest = holder === 'request'
  switch (option.type) {
    case 'time':
      return whole(1000, isRequest ? 60_000_000 : 3.6e9, ' µs')
    case 'switch':
      return flag
    case 'choice':
      return oneOf(...option.choices)
    case 'number':
      return whole(option.min, isRequest ? option.max : maxCounted)
  }
}

/** The options of a run. Older runs don't have those that were added later. */
export const options = v.object(
  Object.fromEntries([
    ...optionList.map(([name, option]) => {
      const schema = optionSchema(option, 'run')
      return [name, 'isLater' in option ? v.exactOptional(schema) : schema] as const
    }),
    ['isUnchosen', v.exactOptional(flag)] as const,
  ]),
)
