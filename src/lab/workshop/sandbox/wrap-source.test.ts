import { runInNewContext } from 'node:vm'

import { expect, it } from 'vitest'

import type { ServerApi } from '../protocol'
import { Inspector } from '../server/inspector'
import type { Step } from '../server/step'
import { compile } from '../testing/run-code'

function traced(code: string) {
  const program = compile(code)
  const inspector = new Inspector(program, [])
  const inspection = {
    ranLines: new Set<number>(),
    before: new Map(),
    after: new Map(),
    changes: [],
  }
  inspector.begin({ inspection } as unknown as Step, true)
  const defined = program.boot({} as ServerApi, inspector)
  inspector.end()
  return { defined, inspection, values: inspector.values() }
}

it.each([
  'if (0) role = 1\nelse if (1) role = 2\nelse role = 3',
  'if (1) if (0) role = 1; else role = 2',
  'outer: for (let i = 0; i < 3; i++) for (;;) { role += i; continue outer }',
  'do role++\nwhile (role < 3) role *= 2',
  'switch (1) { case 1: let a = 4; case 2: role = a; break; default: role = 9 }',
  'for (var a of [1]) var b = a; role = b',
  'while (role++ < 3);',
  'role = 1\n;[role] = [5] // a comment at the end',
  'class A { #a = 1; static { role = 2 } get a() { return this.#a } }class B extends A { constructor() { super(); role += this.a } }new B',
  'function* all() { try { yield 1 } finally { role = 7 } } for (const one of all()) break',
  'const f = async () => ({ a: role = 3 }), g = async function () {}; f(); g()',
  'const f = async () => async () => {}; f(); role = `${(() => { return 6 })()}`',
  'function f() { return\n1 } role = f() ?? 8',
])('probes leave the meaning as it is: %s', (text) => {
  const code = `let role = 0\n${text}`
  expect(traced(code).defined.role).toBe(runInNewContext(`${code}\nrole`))
})

it('knows the lines that ran, and the one that changed a variable', () => {
  const lines = [
    'function two() {',
    '  return 2',
    '}',
    'let { a, b: [c = 1] } = { a: 0, b: [] }',
    'if (a)',
    '  a = 1',
    'a = two()',
  ]
  const { inspection, values } = traced(lines.join('\n'))
  expect([...inspection.ranLines]).toEqual([4, 5, 7, 2])
  expect(inspection.changes.at(-1)).toMatchObject({ name: 'a', value: '2', stack: [7] })
  expect(Object.fromEntries(values)).toEqual({ a: '2', c: '1' })
})
