import type { ServerId } from '../../../core/raft/index'
import { optionAliases, optionKeys, type OptionKey, type OptionSetting } from './options'
import {
  durationUpTo,
  itemsOf,
  oneOf,
  orNone,
  readFlag,
  readServer,
  readServers,
  wholeFrom,
  written,
} from './readers'
import {
  blame,
  complete,
  expected,
  hasMore,
  mapped,
  take,
  takeSettings,
  type Reader,
  type Reading,
} from './reading'
import {
  initialServer,
  needsHighestTerm,
  type LogTerm,
  type NodeSetting,
  type Statement,
} from './syntax'
import { splitOnce, type Word } from './words'

/** `node S1 role=leader term=2 vote=S1 log=1,1:x~3 commit=1` */
export function parseNode(reading: Reading): Statement | undefined {
  const name = take(reading)
  const server = readServer(reading, name)
  if (server !== undefined) declare(reading, name, server)
  const settings = takeSettings(reading, nodeReaders, nodeAliases)
  if (server === undefined || settings === undefined) return undefined
  const sentence = contradiction(settings)
  if (sentence !== null) return blame(reading, name, sentence)
  return { type: 'node', server, settings }
}

function declare(reading: Reading, name: Word, server: ServerId): void {
  const { declared } = reading.known
  if (declared.has(server)) blame(reading, name, `There is a \`node\` line of ${server} already.`)
  declared.add(server)
}

const readTerm = wholeFrom(1)

/** `1` or `1:x~3` */
const readEntry: Reader<LogTerm> = (reading, word) => {
  const [head, command] = splitOnce(word, ':') ?? [word, null]
  const term = readTerm(reading, head)
  if (command === null) return term === undefined ? undefined : { term, put: null }
  const parts = splitOnce(command, '~') ?? splitOnce(command, '=')
  if (parts === null) return expected(reading, command, 'KEY~VALUE')
  const key = written('keys')(reading, parts[0])
  const value = written('values')(reading, parts[1])
  if (term === undefined || key === undefined || value === undefined) return undefined
  return { term, put: { key, value } }
}

const readLog: Reader<readonly LogTerm[]> = (reading, word) =>
  complete(itemsOf(word).map((entry) => readEntry(reading, entry)))

const nodeAliases = {
  state: 'role',
  currentTerm: 'term',
  votedFor: 'vote',
  commitIndex: 'commit',
  voters: 'conf',
}

const nodeReaders = new Map<string, Reader<NodeSetting>>([
  settingOf('role', oneOf(['follower', 'leader'])),
  settingOf('term', wholeFrom(0)),
  settingOf('vote', orNone('-', readServer)),
  settingOf('log', readLog),
  settingOf('commit', wholeFrom(0)),
  settingOf('snapshot', wholeFrom(0)),
  settingOf('conf', readServers),
  settingOf('down', readFlag),
])

/** A key, and a reader that returns the value together with it. */
function settingOf<Key extends string, Value>(key: Key, read: Reader<Value>) {
  return [key, mapped(read, (value) => ({ key, value }))] as const
}

/** The reason why these settings cannot occur together in any run of Raft, or null. */
function contradiction(settings: readonly NodeSetting[]): string | null {
  const { role, term: given, vote, log, commit, snapshot, down } = initialServer(settings)
  const term = needsHighestTerm(settings) ? Infinity : given
  const terms = log.map((entry) => entry.term)
  const lastTerm = terms.at(-1) ?? 0
  if (terms.some((entry, i) => entry < (terms[i - 1] ?? 0))) {
    return 'Expected terms in the log that never fall.'
  }
  if (term < lastTerm) return `Expected a term of at least ${lastTerm}, the last one in the log.`
  if (commit > log.length) return `Expected a commit of at most ${log.length}, the end of the log.`
  if (snapshot > commit) return `Expected a snapshot of at most ${commit}, which is committed.`
  if (term === 0 && vote !== null) return 'Expected no vote: nobody votes in term 0.'
  if (term === 0 && role === 'leader') return 'Expected a term: nobody leads in term 0.'
  return down && role === 'leader' ? 'Expected a leader that is not down.' : null
}

/** `opt noop=true backtrack=fast` */
export function parseOptions(reading: Reading): Statement | undefined {
  if (!hasMore(reading))
    return blame(reading, reading.line.end, 'Expected an option, OPTION=VALUE.')
  const settings = takeSettings(reading, optionReaders, optionAliases, optionNames)
  return settings && { type: 'opt', settings }
}

const optionReaders = new Map<string, Reader<OptionSetting>>([
  ...[...optionKeys].map(([key, { values }]) => settingOf(key, readerOf(key, values))),
  [
    'commitOnlyOwnTerm',
    mapped(readFlag, (isOn) => ({ key: 'commitRule', value: isOn ? 'paper' : 'naive' })),
  ],
  ['truncateOnlyOnConflict', mapped(readFlag, (isOn) => ({ key: 'truncateAlways', value: !isOn }))],
])

const optionNames =
  'an option such as noop, prevote, checkQuorum or disk, or a rule such as oneVotePerTerm'

function readerOf(key: string, values: OptionKey['values']): Reader<OptionSetting['value']> {
  switch (values.type) {
    case 'switch':
      return readFlag
    case 'number': {
      const readNumber = wholeFrom(values.min, values.max)
      return key === 'maxEntries' ? orNone('none', readNumber) : readNumber
    }
    case 'choice': {
      // The page's labels for the choices.
      const labels: Readonly<Record<string, Readonly<Record<string, string>>>> = {
        reads: { 'through the log': 'log' },
        backtrack: { 'one entry': 'naive', 'one term': 'fast' },
      }
      return oneOf(values.choices, labels[key])
    }
    case 'time':
      return mapped(durationUpTo(60_000, 1), (micros) => micros / 1000)
  }
}
