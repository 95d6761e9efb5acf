import { printable } from './json-lines'
import { fieldsOfKey, normalize } from './spellings'
import { isObject, type JsonObject, type TraceEvent } from './trace'

/** Why a message is unreadable for lack of `key`, and that key's part of a mapping for the author to complete. */
export function explainUnreadable(
  key: string,
  { sent: { line, name }, request, body }: Extract<TraceEvent, { ev: 'send' }>,
): { problem: string; draft: JsonObject } {
  const subject = `Line ${line}: ${request?.name === name ? 'the reply to ' : ''}${name === '' ? 'a message' : printable(name, 60)}`
  const fields = `Its fields: ${listFields(body)}.`
  if (key === 'types')
    return {
      problem: `${subject} seems to be Raft's, but its fields don't tell its kind. ${fields}`,
      draft: {
        types: {
          [name]:
            '<RequestVote, AppendEntries, InstallSnapshot, one of them with Reply, or ignore>',
        },
      },
    }
  if (key === 'entryIndex')
    return {
      problem: `${subject} begins with an entry whose own index is prevLogIndex. If that is the previous entry, leave it out of the trace. If it is the next one, use the mapping.`,
      draft: { entryIndex: null },
    }
  if (key === 'entryTerm') {
    const entry: unknown = listsIn(body).find(([, list]) => list.length > 0)?.[1][0]
    const parts = typeof entry === 'object' && entry !== null ? listFields(entry) : 'none'
    return {
      problem: `${subject} has an entry whose term can't be found (entryTerm). The first entry's fields: ${parts}.`,
      draft: {
        entryTerm: Array.isArray(entry)
          ? '<position of the term, from 0>'
          : isObject(entry)
            ? '<field>'
            : '<. if the list has only the terms>',
      },
    }
  }
  const isAnswer = key === 'success' || key === 'voteGranted'
  const unknown = Object.keys(body).filter(
    (each) =>
      fieldsOfKey(each).every(({ field }) => field === key) && !envelopeKeys.test(normalize(each)),
  )
  const flags = unknown.filter((each) => typeof body[each] === 'boolean')
  const lists = key === 'entries' ? listsIn(body).map(([path]) => path) : []
  const candidates = lists.length > 0 ? lists : isAnswer && flags.length > 0 ? flags : unknown
  const field = `<${printable(candidates.slice(0, 6).join(' or '), 200) || 'field'}>`
  const problem = `${subject} has no ${key} that is ${isAnswer ? 'true or false' : key === 'entries' ? 'a list or a count' : 'a whole number'}. ${fields}`
  if (unknown.length === 0 && key !== 'term')
    return {
      problem: `${problem} If fields that are 0 or false are left out, use omitsZero.`,
      draft: { omitsZero: true },
    }
  return {
    problem,
    draft: {
      [key]: isAnswer && flags.length === 0 ? { field, yes: '<the value that means yes>' } : field,
    },
  }
}

const envelopeKeys = /^(type|msgid|inreplyto|from|to|src|dest|leaderid|candidateid)$/

function listFields(object: object): string {
  const brief = (value: unknown): string =>
    Array.isArray(value) ? '[…]' : isObject(value) ? '{…}' : printable(JSON.stringify(value), 24)
  const fields = Object.entries(object).slice(0, 12)
  return fields.map(([key, value]) => `${printable(key, 30)}=${brief(value)}`).join(', ') || 'none'
}

/** The lists in a body and one level below, by their paths. Go writes an empty one as null. */
function listsIn(object: JsonObject, prefix = ''): (readonly [string, readonly unknown[]])[] {
  return Object.entries(object).flatMap(([key, value]) => {
    if (isObject(value)) return prefix === '' ? listsIn(value, `${key}.`) : []
    return value === null || Array.isArray(value) ? [[prefix + key, value ?? []] as const] : []
  })
}
