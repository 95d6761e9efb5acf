import { maxValueBytes } from '../../core/kv/operation'
import { raftOptions } from '../../core/raft/index'

/** One thing that the HTTP interface can do. Its document and the console's help are made from this. */
export interface Endpoint {
  readonly method: 'GET' | 'PUT' | 'DELETE'
  /** After `api/v1/`. `{key}` is the rest of the path, which may have slashes. */
  readonly path: string
  readonly does: string
  /** The type of its body if it succeeds; null if it has none. */
  readonly type: 'text/plain' | 'application/json' | null
  readonly takes: readonly ParameterName[]
  readonly statuses: readonly Status[]
}

interface Parameter {
  readonly in: 'query' | 'header'
  readonly does: string
  readonly schema: object
}

export const parameters = {
  consistency: {
    in: 'query',
    does: 'How to answer a read: readIndex, log, lease, or local, which may be stale.',
    schema: { enum: raftOptions.reads.choices },
  },
  server: {
    in: 'query',
    does: 'The server to send the request to, such as S1. A follower may redirect it. Without it, the leader is found.',
    schema: { type: 'string' },
  },
  from: {
    in: 'query',
    does: 'The first index to list.',
    schema: { type: 'integer', minimum: 1 },
  },
  'If-Match': {
    in: 'header',
    does: 'Writes only if the key has this value. It is written like the ETag of an answer: "1". With *, any value will do, but the key must exist.',
    schema: { type: 'string' },
  },
  'If-None-Match': {
    in: 'header',
    does: 'Writes only if the key is absent.',
    schema: { const: '*' },
  },
} as const satisfies Readonly<Record<string, Parameter>>

export type ParameterName = keyof typeof parameters
export const parameterNames = Object.keys(parameters) as readonly ParameterName[]

/** What each status means here. */
export const statuses = {
  200: 'Done.',
  201: 'Done. The key was absent before.',
  204: 'Done.',
  307: 'This server does not lead. Location is the address that asks the leader.',
  400: 'The request is wrong. Nothing happened.',
  404: 'There is no such key.',
  409: 'The key has another value, or none. Nothing was changed.',
  413: `The value is longer than ${maxValueBytes / 1024} KiB. Nothing was changed.`,
  503: 'Nothing happened, and it may work after the seconds in Retry-After.',
  504: 'No answer came in time. A write may have happened, or may still happen.',
} as const

export type Status = keyof typeof statuses

/** The OpenAPI document of these endpoints. */
export function openApi(endpoints: readonly Endpoint[]): object {
  const paths: Record<string, Record<string, object>> = {}
  for (const endpoint of endpoints) {
    const { method, path } = endpoint
    paths[`/${path}`] = {
      ...paths[`/${path}`],
      [method.toLowerCase()]: operationOf(endpoint),
      ...(method === 'GET' && { head: headOf(endpoint) }),
    }
  }
  return {
    openapi: '3.1.0',
    info: {
      title: 'Raft playground',
      version: '1',
      description: 'The key-value store of the cluster that runs in an open page of this site.',
    },
    servers: [{ url: '.' }],
    paths,
  }
}

function headOf(get: Endpoint): object {
  const responses = get.statuses.map((status) => [status, { description: statuses[status] }])
  return {
    ...operationOf(get),
    summary: 'Like GET, without the body.',
    responses: Object.fromEntries(responses),
  }
}

function operationOf({ method, path, does, type, takes, statuses: possible }: Endpoint): object {
  const key = { name: 'key', in: 'path', required: true, schema: { type: 'string' } }
  const text = { 'text/plain': { schema: { type: 'string' } } }
  return {
    summary: does,
    parameters: [
      ...(path.includes('{key}') ? [key] : []),
      ...takes.map((name) => {
        const { does: description, ...parameter } = parameters[name]
        return { name, ...parameter, description }
      }),
    ],
    ...(method === 'PUT' && { requestBody: { required: true, content: text } }),
    responses: Object.fromEntries(
      possible.map((status) => {
        const content = status >= 300 ? problem : type === 'text/plain' ? text : json
        const hasBody = status >= 300 || type !== null
        return [status, { description: statuses[status], ...(hasBody && { content }) }]
      }),
    ),
  }
}

const json = { 'application/json': { schema: { type: 'object' } } }
const problem = {
  'application/json': {
    schema: {
      type: 'object',
      required: ['error'],
      properties: { error: { type: 'string', description: 'One sentence that says why.' } },
    },
  },
}
