import { absenceRules, type Doubt, holdingRules } from '../doubt'
import { about, askForName, draftType, type Excerpt, excerptOf } from './draft-mapping'
import { integer, isRoutingKey, type Leaf, leavesOf } from './fields'
import type { Knowledge } from '../rules/knowledge'
import { mappedType, type Mapping } from './mapping'
import { kindOfName, normalize } from './spellings'
import type { JsonObject, Sent } from '../trace'
import type { ImportedSend } from './imported-event'

interface Sample {
  readonly excerpt: Excerpt
  readonly draft: JsonObject | null
  /** It has something like a term, or a list and a number. */
  readonly resemblesRaft: boolean
  /** It has a number, a flag or a list, as any vote or acknowledgement would. */
  readonly hasValues: boolean
}

/** How many names of messages get a doubt. The names that resemble Raft's have room of their own. */
const maxSamples = { any: 8, resemblingRaft: 16 } as const
/** A term, a commit index and one more, such as an id. */
const maxNumbersInNotice = 3

const operationName =
  /^(read|write|cas|get|put|set|delete|txn|init|error)(ok|res|reply)?$|client|propos|proxy|submit/

/**
 * The messages between servers that are neither Raft's, nor a client's operation that is passed on, nor named in the
 * mapping. They may be Raft's under other names.
 */
export class UnknownMessages {
  private count = 0
  private readonly samples = new Map<string, Sample>()
  private readonly operations = new WeakSet<Sent>()

  take(event: ImportedSend, mapping: Mapping): void {
    const { sent, request, body } = event
    if (mappedType(sent.name, mapping) !== null) return
    const leaves = leavesOf(body)
    const values = leaves.filter(({ key }) => !isRoutingKey(key))
    const numbers = values.filter(({ value }) => integer(value) !== null)
    const hasList = values.some(({ value }) => Array.isArray(value))
    const hasTerm = numbers.some(({ key }) => /term$|epoch|ballot|^view|generation/.test(key))
    const isOperation =
      kindOfName(sent.name).family === 'ignore' ||
      operationName.test(normalize(sent.name)) ||
      (request !== null && this.operations.has(request)) ||
      (!hasTerm && leaves.some(isPartOfOperation))
    // An AppendEntries may have a name such as `propose`. But every message of etcd, named Msg…, has these fields.
    const isLikeAppend = hasTerm && hasList && numbers.length > 1 && !/^msg/i.test(sent.name)
    if (isOperation && !isLikeAppend) {
      this.operations.add(sent)
      return
    }
    // A message with little more than a term and a commit index announces a commit, and the rules allow for that.
    const isCommitNotice =
      event.reading.commitIndex !== null && numbers.length <= maxNumbersInNotice && !hasList
    if (isCommitNotice) return
    this.count++
    const resemblesRaft = hasTerm || (hasList && numbers.length > 0)
    const hasValues =
      hasList || numbers.length > 0 || values.some(({ value }) => typeof value === 'boolean')
    const known = this.samples.get(sent.name)
    const isBetterSample = known === undefined || (resemblesRaft && !known.resemblesRaft)
    const room = resemblesRaft ? maxSamples.resemblingRaft : maxSamples.any
    if (!isBetterSample || this.samples.size >= room) return
    this.samples.set(sent.name, {
      excerpt: excerptOf(event),
      draft: draftType(event, mapping),
      resemblesRaft,
      hasValues,
    })
  }

  doubts(run: Knowledge): Doubt[] {
    const { messages } = run.counts
    const hasElection = [...run.servers.values()].some(({ candidacies }) => candidacies.size > 0)
    // Without a leader or without an election, one of Raft's kinds of message must have another name.
    const lacksKind = run.leaders.size === 0 || (!hasElection && !run.late)
    const areMostUnknown = this.count > messages
    const share = ` Messages between servers: ${this.count.toLocaleString('en')} unknown, ${messages.toLocaleString('en')} read as Raft's.`
    return [...this.samples.values()].map((sample, at) => {
      const { excerpt, draft, resemblesRaft, hasValues } = sample
      const advice = askForName(draft) + (areMostUnknown && at === 0 ? share : '')
      const mayHideMistake = resemblesRaft || areMostUnknown || (lacksKind && hasValues)
      return {
        ...about(excerpt, `is skipped, but may be Raft's.${advice}`),
        draft,
        from: excerpt.line,
        undermines: rulesUndermined(sample, areMostUnknown),
        allowsPass: !mayHideMistake,
      }
    })
  }
}

function isPartOfOperation({ key, value }: Leaf): boolean {
  return key === 'key' || (key === 'type' && operationName.test(normalize(String(value))))
}

function rulesUndermined(sample: Sample, areMostUnknown: boolean): Doubt['undermines'] {
  if (sample.resemblesRaft) return [...absenceRules, ...holdingRules]
  return sample.hasValues || areMostUnknown ? absenceRules : []
}
