import * as fc from 'fast-check'

import type { ServerId } from '../../../core/raft/index'
import { serverNames } from '../../../core/world/bounds'
import type { Link, Servers } from '../language/pattern'

/** The servers of a cluster, followed by its spares. */
export const anyServers = fc.shuffledSubarray([...serverNames], { minLength: 1 }).chain((servers) =>
  fc.record({
    servers: fc.constant(servers),
    voters: fc.integer({ min: 1, max: servers.length }),
  }),
)

/** Two different servers. There must be at least two. */
export const anyPair = (servers: readonly ServerId[]) =>
  fc
    .tuple(fc.constantFrom(...servers), fc.constantFrom(...servers))
    .filter(([one, other]) => one !== other)

const letters = 'abcxyzXY019é日'.split('')
/** The name of a client. */
export const anyClient = fc.string({
  unit: fc.constantFrom(...letters, '_', '-'),
  minLength: 1,
  maxLength: 6,
})

/** The name of a request or a mark. */
export const anyName = fc
  .tuple(anyClient, fc.option(anyClient))
  .map(([client, rest]) => (rest === null ? client : `${client}.${rest}`))

export const anyKey = fc.string({
  unit: fc.constantFrom(...letters, '.', ':', '/', '>', '|', '😀'),
  minLength: 1,
  maxLength: 8,
})

/** Without commas, which end a value in a log. */
export const anyPlainValue = fc
  .string({
    unit: fc.constantFrom(...letters, '.', '=', '~', '@', '>', '😀'),
    minLength: 1,
    maxLength: 8,
  })
  .filter((value) => value !== 'nil')

export const anyValue = fc.oneof(anyPlainValue, fc.constantFrom('a,b', ',', '-', '0', '=', 'nill'))

/** An arbitrary link between these servers; null if there is only one server. */
export function anyLink(servers: readonly ServerId[]): fc.Arbitrary<Link> | null {
  if (servers.length === 1) return null
  const side: fc.Arbitrary<Servers> = fc.oneof(
    fc.constant('*' as const),
    fc.shuffledSubarray([...servers], { minLength: 1 }),
  )
  const isLoop = ({ from, to }: Link) => from.length === 1 && from !== '*' && from[0] === to[0]
  return fc.record({ from: side, to: side }).filter((link) => !isLoop(link))
}
