import { Readable } from 'node:stream'

import { afterAll, beforeAll, describe, expect, it } from 'vitest'

import type { HistoryOperation } from '../../src/linearizability/history'
import { checkLinearizability } from '../../src/linearizability/linearizability'
import { emptyMap } from '../../src/core/lib/persistent-map'
import { randomFrom, draw } from '../../src/core/lib/random'
import type { NodeMessage } from './harness/protocol'
import { createLinKvNode, linesOf, timingOf } from './lin-kv'

const names = ['n1', 'n2', 'n3']
const flags = { electionTimeout: '150', heartbeatInterval: '50', requestTimeout: '60000' }

/** Nodes, and a network that loses every tenth message between them. Clients talk to it as Maelstrom does. */
function startNodes() {
  let random = randomFrom(1)
  let lastId = 0
  const waiting = new Map<unknown, (body: NodeMessage['body']) => void>()
  const deliver = (line: string) => {
    const { src, dest, body }: NodeMessage = JSON.parse(line)
    const drawn = draw(random)
    random = drawn.state
    if (names.includes(src) && names.includes(dest) && drawn.fraction < 0.1) return
    setImmediate(() => {
      const node = nodes.get(dest)
      if (node === undefined) waiting.get(body['in_reply_to'])?.(body)
      else node.receive(line)
    })
  }
  const nodes = new Map(names.map((name) => [name, createLinKvNode(deliver, timingOf(flags))]))
  const ask = (dest: string, body: NodeMessage['body']) =>
    new Promise<NodeMessage['body']>((resolve) => {
      const id = ++lastId
      waiting.set(id, resolve)
      deliver(JSON.stringify({ src: 'c1', dest, body: { ...body, msg_id: id } }))
    })
  return { ask, close: () => [...nodes.values()].forEach((node) => node.close()) }
}

it('speaks the protocol of lin-kv, and what clients see is linearizable', async () => {
  const { ask, close } = startNodes()
  for (const name of names)
    expect(await ask(name, { type: 'init', node_id: name, node_ids: names })).toMatchObject({
      type: 'init_ok',
    })
  expect(await ask('n1', { type: 'read', key: 7 })).toMatchObject({ type: 'error', code: 20 })
  expect(await ask('n2', { type: 'write', key: 7, value: 1 })).toMatchObject({ type: 'write_ok' })
  expect(await ask('n3', { type: 'cas', key: 7, from: 5, to: 2 })).toMatchObject({ code: 22 })
  expect(await ask('n3', { type: 'cas', key: 8, from: 5, to: 2 })).toMatchObject({ code: 20 })
  expect(await ask('n1', { type: 'cas', key: 7, from: 1, to: 2 })).toMatchObject({ type: 'cas_ok' })
  expect(await ask('n1', { type: 'read', key: 7 })).toMatchObject({ type: 'read_ok', value: 2 })
  expect(await ask('n1', { type: 'topology' })).toMatchObject({ type: 'error', code: 10 })

  let place = 0
  const operations: HistoryOperation[] = []
  const client = async (name: string) => {
    for (let i = 0; i < 30; i++) {
      const value = `"${name}-${i}"`
      const isWrite = i % 2 === 0
      const operation = isWrite
        ? ({ type: 'put', key: 'x', value } as const)
        : ({ type: 'get', key: 'x' } as const)
      const invokedAt = ++place
      const asked = isWrite ? { type: 'write', value: JSON.parse(value) } : { type: 'read' }
      const answer = await ask(name, { ...asked, key: 'x' })
      const seen = isWrite
        ? ({ type: 'kind', kind: 'ok' } as const)
        : ({
            type: 'outcome',
            outcome: { type: 'ok', value: JSON.stringify(answer['value']) },
          } as const)
      const response = answer['type'] === 'error' ? null : { at: ++place, seen }
      operations.push({ client: name, operation, invokedAt, response })
    }
  }
  await Promise.all(names.map(client))
  close()
  expect(operations.filter(({ response }) => response !== null).length).toBeGreaterThan(30)
  expect(checkLinearizability({ initial: emptyMap(), operations })).toEqual({
    type: 'linearizable',
  })
})

/** A node, asked with the fields of a body as text. */
function startAlone(changed: Partial<typeof flags> = {}) {
  const lines: string[] = []
  const node = createLinKvNode((line) => lines.push(line), timingOf({ ...flags, ...changed }))
  const ask = async (fields: string) => {
    node.receive(`{"src":"c1","dest":"n1","body":{"msg_id":1,${fields}}}`)
    await node.drain()
    return lines.splice(0).join('\n')
  }
  return { node, ask }
}

describe('one node', () => {
  const { node, ask } = startAlone()
  beforeAll(() => ask('"type":"init","node_ids":["n1"]'))
  afterAll(node.close)

  it.each([
    ['{"a":1,"b":[{"c":2,"d":3}]}', '{"b":[{"d":3,"c":2}], "a":1}', true],
    ['100', '1.0e2', true],
    ['"é"', '"\\u00e9"', true],
    ['{"__proto__":1}', '{}', false],
    ['[1,2]', '[2,1]', false],
    ['9007199254740993', '9007199254740992', false],
    ['9007199254740993', '"9007199254740993"', false],
    ['[1000000000000000000000000]', '[1000000000000000000000001]', false],
    ['0.10000000000000000001', '0.1', false],
    ['1e400', 'null', false],
  ])('keeps %s exactly; as a key and a value it equals %s: %s', async (one, other, isEqual) => {
    await ask(`"type":"write","key":${one},"value":${one}`)
    expect(await ask(`"type":"read","key":${one}`)).toContain(`"value":${one}}`)
    expect(await ask(`"type":"read","key":${other}`)).toContain(isEqual ? 'read_ok' : '"code":20')
    expect(await ask(`"type":"cas","key":${one},"from":${other},"to":0`)).toContain(
      isEqual ? 'cas_ok' : '"code":22',
    )
  })

  it.each([
    ['write_ok', `"type":"write","key":1,"value":"${'x'.repeat(65_534)}"`],
    ['"code":12.*64 KiB', `"type":"write","key":1,"value":"${'x'.repeat(65_535)}"`],
    ['"code":12.*64 KiB', `"type":"cas","key":1,"from":1,"to":"${'é'.repeat(40_000)}"`],
    ['"code":12.*1 KiB', `"type":"read","key":"${'x'.repeat(1024)}"`],
    ['"code":12.*no value', '"type":"write","key":1'],
    ['"code":12.*node_ids', '"type":"init"'],
  ])('answers %s', async (pattern, fields) => {
    expect(await ask(fields)).toMatch(new RegExp(pattern))
  })

  it('rejects a line without a sender', () => {
    expect(() => node.receive('null')).toThrow('A message needs src, dest and body.')
  })
})

it('only a newline ends a line of its input', async () => {
  const lines: string[] = []
  for await (const line of linesOf(Readable.from(['a\u2028', 'b\n\nc\u2029\r', 'd'])))
    lines.push(line)
  expect(lines).toEqual(['a\u2028b', '', 'c\u2029\rd'])
})

it('obeys its timeouts', async () => {
  // By default, a single server would be elected before the request is given up.
  const { node, ask } = startAlone({ electionTimeout: '30000', requestTimeout: '900' })
  expect(await ask('"type":"read","key":1')).toContain('"code":11')
  await ask('"type":"init","node_ids":["n1"]')
  expect(await ask('"type":"read","key":1')).toContain('"code":0')
  node.close()
  expect(() => timingOf({ ...flags, heartbeatInterval: '150' })).toThrow('from 1 to 149')
})
