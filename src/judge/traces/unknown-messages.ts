import { absenceRules, type Doubt, holdingRules } from './doubt'
import { about, askForName, draftType, type Excerpt, excerptOf } from './draft-mapping'
import { integer, isRoutingKey, leavesOf } from './fields'
import type { Knowledge } from './knowledge'
import { mappedType, type Mapping } from './mapping'
import { kindOfName, normalize } from './spellings'
import type { JsonObject, SendEvent, Sent } from './trace'

interface Sample {
  readonly excerpt: Excerpt
  readonly draft: JsonObject | null
  /** It has something like a term, or a list and a number. */
  readonly resemblesRaft: boolean
  /** It has a number, a flag or a list, as any vote or acknowledgement would. */
  readonly hasValues: boolean
}

const operation =
  /^(read|write|cas|get|put|set|delete|txn|init|error)(ok|res|reply)?$|client|propos|proxy|submit/

/**
 * The messages between servers that are neither Raft's, nor a client's operation that is passed on, nor named in the
 * mapping. They may be Raft's under other names.
 */
export class UnknownMessages {
  private count = 0
  private readonly samples = new Map<string, Sample>()
  private readonly operations = new WeakSet<Sent>()

  take(event: SendEvent, mapping: Mapping): void {
    const { sent, request, body } = event
    if (mappedType(sent.name, mapping) !== null) return
    const leaves = leavesOf(body)
    const values = leaves.filter(({ key }) => !isRoutingKey(key))
    const numbers = values.filter(({ value }) => integer(value) !== null)
    const hasList = values.some(({ value }) => Array.isArray(value))
    const hasTerm = numbers.some(({ key }) => /term$|epoch|ballot|^view|generation/.test(key))
    const isOperation =
      kindOfName(sent.name).family === 'ignore' ||
      operation.test(normalize(sent.name)) ||
      (request !== null && this.operations.has(request)) ||
      (!hasTerm &&
        leaves.some(
          ({ key, value }) =>
            key === 'key' || (key === 'type' && operation.test(normalize(String(value)))),
        ))
    // Its name may say `propose` or `forward`. etcd's one structure has all these fields in every message.
    const isLikeAppend = hasTerm && hasList && numbers.length > 1 && !/^msg/i.test(sent.name)
    if (isOperation && !isLikeAppend) return void this.operations.add(sent)
    // A term and a commit index announce a commit, and the rules allow for that.
    if (event.reading.commitIndex !== null && numbers.length <= 3 && !hasList) return
    this.count++
    const resemblesRaft = hasTerm || (hasList && numbers.length > 0)
    const hasValues =
      hasList || numbers.length > 0 || values.some(({ value }) => typeof value === 'boolean')
    const known = this.samples.get(sent.name)
    const isTelling = known === undefined || (resemblesRaft && !known.resemblesRaft)
    if (!isTelling || this.samples.size >= (resemblesRaft ? 16 : 8)) return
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
    const lacksKind = run.leaders.size === 0 || !(hasElection || run.late)
    const isMost = this.count > messages
    const share = `${this.count.toLocaleString('en')} of ${(this.count + messages).toLocaleString('en')} messages between servers are unknown.`
    return [...this.samples.values()].map((sample, at) => ({
      ...about(
        sample.excerpt,
        `is skipped, but may be Raft's.${askForName(sample.draft)}${isMost && at === 0 ? ` ${share}` : ''}`,
      ),
      draft: sample.draft,
      from: sample.excerpt.line,
      undermines: sample.resemblesRaft
        ? [...absenceRules, ...holdingRules]
        : sample.hasValues || isMost
          ? absenceRules
          : [],
      allowsPass: !(sample.resemblesRaft || isMost || (lacksKind && sample.hasValues)),
    }))
  }
}
