import * as v from 'valibot'

import { brief, unknownName } from '../lib/near-word'
import type { Assignable, Shape } from '../lib/shape'
import type { LinkRule } from '../server/links'
import type { Peer } from '../server/messages'
import type { LinkChoice, Request } from './request'
import { requestSchemas } from './request-schemas'
import type { World } from './world'

/** A valid request, or a sentence that says what is wrong with it. */
export type Checked =
  | { readonly type: 'ok'; readonly request: Request }
  | { readonly type: 'bad'; readonly sentence: string }

/**
 * Checks a request from outside: its shape, its limits, and whether the servers and links it names exist. The
 * caller may be a user at a console, so any value is possible.
 */
export function checkRequest(value: unknown, world: World): Checked {
  const type = typeof value === 'object' && value !== null && 'type' in value ? value.type : null
  const schema = schemaOf.get(type)
  if (schema === undefined) return { type: 'bad', sentence: noSuchRequest(type) }
  const parsed = v.safeParse(schema, value)
  if (!parsed.success) return { type: 'bad', sentence: sentenceOf(parsed.issues) }
  const request = parsed.output as SchemasMatch as Request
  const sentence = strangerIn(request, world) ?? misfit(request)
  if (sentence !== null) return { type: 'bad', sentence }
  return { type: 'ok', request: againstTheRest(request, world) }
}

type Parsed = Shape<v.InferOutput<(typeof requestSchemas)[number]>>
type SchemasMatch = Assignable<Parsed, Shape<Request>, Assignable<Shape<Request>, Parsed>>

/** Schemas by type. Checking a request only against its own schema is ten times as fast as trying all. */
const schemaOf = new Map<unknown, (typeof requestSchemas)[number]>(
  requestSchemas.map((schema) => [schema.entries.type.literal, schema]),
)

function noSuchRequest(type: unknown): string {
  if (typeof type !== 'string') return 'A request is an object whose type says what to do.'
  return unknownName(
    'request',
    type,
    requestSchemas.map(({ entries }) => entries.type.literal),
  )
}

/**
 * One sentence for all issues: about an unknown field if there is one, since it may be a misspelt required
 * field; otherwise about the first issue.
 */
function sentenceOf(issues: readonly [v.BaseIssue<unknown>, ...v.BaseIssue<unknown>[]]): string {
  const issue = issues.find(({ expected }) => expected === 'never') ?? issues[0]
  if (/[.?]$/.test(issue.message)) return issue.message
  const name = (issue.path ?? [])
    .map(({ key }) => (typeof key === 'number' ? `[${key}]` : `.${String(key)}`))
    .join('')
    .slice(1)
  const isMissing = issue.type === 'strict_object' && issue.input === undefined
  const given = isMissing ? 'and is missing' : `not ${shown(issue.input)}`
  return `“${name}” must be ${issue.message}, ${given}.`
}

/** The given value in a few words. */
function shown(given: unknown): string {
  if (typeof given === 'string') return given === '' ? 'empty' : brief(given)
  if (typeof given === 'function') return 'a function'
  if (typeof given !== 'object' || given === null) return String(given)
  if (!Array.isArray(given)) return 'an object'
  return given.length === 0 ? 'an empty list' : 'a list'
}

/** A partition with a single group cuts it off from all other servers. */
function againstTheRest(request: Request, { servers }: World): Request {
  if (request.type !== 'partition' || request.groups.length !== 1) return request
  const [side = []] = request.groups
  const rest = Object.values(servers).flatMap(({ id }) => (side.includes(id) ? [] : [id]))
  return { ...request, groups: [side, rest] }
}

/** A client with such an id starts with its first command. What follows the dot tells it from those of earlier runs. */
const furtherClient = /^C[2-9]\.[\w-]{1,40}$/u

/** A name that no server or client of this cluster has, or null. */
function strangerIn(request: Request, world: World): string | null {
  const named: (string | null)[] = []
  if ('server' in request) named.push(request.server)
  const client = request.type === 'wake' || 'key' in request ? request.client : undefined
  const isToStart = 'key' in request && furtherClient.test(client ?? '')
  if (client !== undefined && !isToStart && !Object.hasOwn(world.clients, client))
    return `There is no client ${brief(client)}.`
  if ('from' in request) named.push(request.from, request.to)
  if (request.type === 'transfer') named.push(request.to)
  if ('voters' in request) named.push(...request.voters)
  if (request.type === 'setConfiguration') named.push(...request.servers)
  if (request.type === 'link' && request.which.type === 'one')
    named.push(request.which.from, request.which.to)
  if (request.type === 'partition') named.push(...request.groups.flat())
  const isServerOnly = 'server' in request
  const stranger = named.find(
    (name) =>
      name !== null &&
      !Object.hasOwn(world.servers, name) &&
      (isServerOnly || !Object.hasOwn(world.clients, name)),
  )
  if (stranger === undefined || stranger === null) return null
  const servers = Object.keys(world.servers)
  return `There is no server ${brief(stranger)}: this cluster has ${servers[0]} to ${servers.at(-1)}.`
}

/** A sentence if the values are valid one by one but not together, else null. */
function misfit(request: Request): string | null {
  if (request.type === 'link')
    return misfitLink(request.which) ?? (request.rule && misfitRule(request.rule))
  if (request.type === 'cut') return misfitEnds(request.from, request.to)
  if (request.type === 'heal' && (request.from === null) !== (request.to === null)) {
    return 'Name both ends of the link to heal, or none to heal all links.'
  }
  if (request.type === 'partition') {
    const named = request.groups.flat()
    if (new Set(named).size !== named.length)
      return 'A server can only be on one side of a partition.'
  }
  return null
}

function misfitLink(which: LinkChoice): string | null {
  return which.type === 'one' ? misfitEnds(which.from, which.to) : null
}

function misfitEnds(from: Peer, to: Peer): string | null {
  return from === to ? 'A link needs two different servers.' : null
}

function misfitRule(rule: LinkRule): string | null {
  return rule.delayMinMs > rule.delayMaxMs ? 'The minimum delay must not exceed the maximum.' : null
}
