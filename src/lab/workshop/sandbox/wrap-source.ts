import { type AnyNode, type Function as FunctionNode, parse } from 'acorn'
import { full, fullAncestor } from 'acorn-walk'

import { apiNames, definedNames } from '../protocol'

const probe = '__probe'

/** Text to put into the code. At one position, the end of something comes before the start of the next. */
interface Insertion {
  readonly at: number
  readonly text: string
  readonly isStart?: true
}

/**
 * The learner's file as one JavaScript expression, whose value is a `Program`. Each statement reports to a `Probe`, and
 * stays on its line. The code must have no syntax error.
 */
export function wrapSource(source: string): string {
  const code = withoutShebang(source)
  const tree = parse(code, { ecmaVersion: 2024, locations: true, preserveParens: true })
  const variables = tree.body
    .flatMap((node) => (node.type === 'VariableDeclaration' ? node.declarations : []))
    .flatMap(({ id }) => namesIn(id))
  const lines = JSON.stringify(code.split(/\r\n|[\n\r\u2028\u2029]/u))
  return [
    `({ first: new Error(), boot: ({ ${apiNames.join(', ')} }, ${probe}) => (() => { 'use strict'; `,
    `${probe}.watch(${gettersOf(variables)});`,
    insert(code, probesIn(tree)),
    `\n;return ${gettersOf(definedNames)} })(), last: new Error(), `,
    `lines: ${lines}, helperLines: [${helperLinesIn(tree).join()}] })`,
  ].join('')
}

/** A `#!` line is only allowed at the very start of a script, so it becomes a comment. */
export function withoutShebang(code: string): string {
  return code.replace(/^\uFEFF?#!/, '//')
}

function gettersOf(names: readonly string[]): string {
  return `{ ${names.map((name) => `get ${name}() { return ${name} }`).join(', ')} }`
}

function insert(code: string, insertions: readonly Insertion[]): string {
  const sorted = insertions.toSorted(
    (a, b) => a.at - b.at || Number(a.isStart ?? false) - Number(b.isStart ?? false),
  )
  const pieces = sorted.map(({ at, text }, i) => code.slice(sorted[i - 1]?.at ?? 0, at) + text)
  return pieces.join('') + code.slice(sorted.at(-1)?.at ?? 0)
}

/** The walk visits a node after its children, so inner statements end first. */
function probesIn(tree: AnyNode): readonly Insertion[] {
  const insertions: Insertion[] = []
  const compound = new Set<AnyNode>()
  const deferring = new Set<AnyNode | undefined>()
  const catches = handlesRejections(tree)
  fullAncestor(tree, (node, _, path) => {
    if (defersWork(node)) deferring.add(path.findLast((each, i) => isStatement(each, path[i - 1])))
    const parent = path.at(-2)
    if (isFunction(node) && node.async) insertions.push(...catchRejection(node, catches))
    if (!isStatement(node, parent)) return
    const first = lineOf(node)
    const last = compound.has(node) ? first : node.loc?.end.line
    for (const outer of path) compound.add(outer)
    const isConditional = path.slice(-3).some(({ type }) => type === 'IfStatement')
    let calls = `${probe}.enter(${first},${last});`
    if (deferring.has(node)) calls += `${probe}.defers(${first});`
    if (node.type === 'ReturnStatement' && isConditional)
      calls += `${probe}.returnsEarly(${first});`
    const [open, close] = isStatementList(parent) ? ['', ''] : ['{', '}']
    insertions.push(
      { at: node.start, text: open + calls, isStart: true },
      { at: node.end, text: `;${probe}.leave(${first});${close}` },
    )
  })
  return insertions
}

function handlesRejections(tree: AnyNode): boolean {
  let handles = false
  fullAncestor(tree, (node, _, path) => {
    const awaitsInTry =
      node.type === 'AwaitExpression' && path.some(({ type }) => type === 'TryStatement')
    const name = calledName(node)
    const hasOnRejected =
      name === 'then' && node.type === 'CallExpression' && node.arguments.length === 2
    handles ||= awaitsInTry || hasOnRejected || name === 'catch' || name === 'allSettled'
  })
  return handles
}

/** Without this, an error in an async function would only reject a promise that nobody waits for. */
function catchRejection({ body }: FunctionNode, catches: boolean): readonly Insertion[] {
  const handler = `}catch(error){${probe}.rejects(error,${catches})}`
  if (body.type === 'BlockStatement')
    return [
      { at: body.start + 1, text: 'try{' },
      { at: body.end - 1, text: handler },
    ]
  return [
    { at: body.start, text: '{try{return ' },
    { at: body.end, text: `${handler}}` },
  ]
}

function isStatement(node: AnyNode, parent: AnyNode | undefined): boolean {
  if (node.type === 'VariableDeclaration') return isStatementList(parent)
  // Nothing may come between a label and its loop.
  if (parent?.type === 'LabeledStatement') return false
  return node.type.endsWith('Statement') && node.type !== 'BlockStatement'
}

function isStatementList(node: AnyNode | undefined): boolean {
  return ['Program', 'BlockStatement', 'SwitchCase', 'StaticBlock'].includes(node?.type ?? '')
}

function isFunction(node: AnyNode): node is AnyNode & FunctionNode {
  return node.type.includes('Function')
}

function defersWork(node: AnyNode): boolean {
  return node.type === 'AwaitExpression' || ['then', 'queueMicrotask'].includes(calledName(node))
}

/** Empty unless the node calls a function or a method by its name. */
function calledName(node: AnyNode): string {
  if (node.type !== 'CallExpression') return ''
  const { callee } = node
  return nameOf(callee.type === 'MemberExpression' ? callee.property : callee)
}

/** The statements of functions with several callers that use a parameter, or are all that the function does. */
function helperLinesIn(tree: AnyNode): readonly number[] {
  const calls = new Map<string, number>()
  full(tree, (node) => calls.set(calledName(node), (calls.get(calledName(node)) ?? 0) + 1))
  calls.delete('')
  const lines: number[] = []
  fullAncestor(tree, (node, _, path) => {
    if (!isFunction(node) || (calls.get(functionName(node, path.at(-2))) ?? 0) < 2) return
    const parameters = node.params.flatMap(namesIn)
    const statements = node.body.type === 'BlockStatement' ? node.body.body : [node.body]
    for (const statement of statements) {
      const usesParameter = namesIn(statement).some((name) => parameters.includes(name))
      if (statements.length === 1 || usesParameter) lines.push(lineOf(statement))
    }
  })
  return lines
}

function functionName({ id }: FunctionNode, parent: AnyNode | undefined): string {
  if (parent?.type === 'VariableDeclarator') return nameOf(parent.id)
  return parent !== undefined && 'key' in parent ? nameOf(parent.key) : (id?.name ?? '')
}

function namesIn(node: AnyNode): readonly string[] {
  const names: string[] = []
  full(node, (each) => names.push(nameOf(each)))
  return names.filter((name) => name !== '')
}

const nameOf = (node: AnyNode): string => (node.type === 'Identifier' ? node.name : '')

const lineOf = (node: AnyNode): number => node.loc?.start.line ?? 0
