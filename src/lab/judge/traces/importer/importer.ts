import { type Doubt, indexRules, type Notice } from '../doubt'
import { label } from '../rules/citations'
import { isFromLeader } from '../rules/delivery'
import { type Knowledge, put } from '../rules/knowledge'
import type { Command } from '../trace'
import type { Finding, Verdict } from '../verdict'
import { FieldCensus } from './field-census'
import { integer, isRoutingKey, leavesOf, nameOf } from './fields'
import type { ImportedEvent, ImportedSend } from './imported-event'
import type { Mapping } from './mapping'
import { TraceReader } from './reader'
import { StateCensus } from './state-census'
import { UnknownMessages } from './unknown-messages'
import { UnreadAcks } from './unread-acks'
import { doubtReason } from './unread-reasons'

/** What the importer needs of the judge. */
export interface ImportListener {
  /** What the rules know of the current run. */
  knowledge(): Knowledge
  /** Applies the rules to an event, and returns what they have found in it. */
  event(event: ImportedEvent): readonly Finding[]
  readonly notice: (notice: Notice, line: number) => void
  /** All messages under a mapping have been read. The doubts may concern any of them. */
  endMapping(doubts: readonly Doubt[], mapping: Mapping): void
}

const maxGroupLength = 100

/**
 * Turns the text of a trace, in any dialect, into strict events. Every guess about names, envelopes and unread fields
 * is made in this folder. The judge learns of a guess that may be wrong only as a `Doubt` or a remark.
 */
export class TraceImporter {
  readonly reader: TraceReader
  /** The fields that were taken as 0 under the last mapping that has ended. */
  fieldRemarks: Verdict['remarks'] = []
  private readonly listener: ImportListener
  private fields: FieldCensus | null = null
  private run = newRun()

  constructor(listener: ImportListener, mapping?: Mapping) {
    this.listener = listener
    this.reader = new TraceReader((event) => this.take(event), mapping, listener.notice)
  }

  /** What was skipped or may be misread in the run that ends, and the rules that lacked their fields. */
  endRun(knowledge: Knowledge): { doubts: Doubt[]; notApplied: Verdict['notApplied'] } {
    const { unknown, states } = this.run
    this.run = newRun()
    return {
      doubts: [...unknown.doubts(knowledge), ...states.doubts(knowledge)],
      notApplied: states.notApplied(knowledge),
    }
  }

  endMapping(): void {
    const { fields } = this
    if (fields === null) return
    this.fields = null
    this.fieldRemarks = fields.remarks()
    const { guessedAt } = this.reader.firstIndex
    const doubts = fields.doubts()
    if (guessedAt !== null)
      doubts.push({
        text: `Line ${guessedAt}: an index is null, and no message shows whether the first entry has index 0 or 1. Say so in a mapping.`,
        draft: { firstIndex: '<0 or 1>' },
        undermines: indexRules,
        allowsPass: true,
      })
    this.listener.endMapping(doubts, fields.mapping)
  }

  private take(event: ImportedEvent): void {
    if (event.ev === 'send') this.countFields(event)
    const findings = this.listener.event(event)
    const knowledge = this.listener.knowledge()
    this.run.states.take(event, knowledge)
    this.run.acks.take(event, findings, knowledge, this.reader.mapping)
    remarkOnOperands(commandsOf(event), knowledge)
    if (event.ev !== 'send' || !('term' in event.sent.message)) return
    doubtReason(event, findings, knowledge, this.reader.mapping)
    this.doubtTermZero(event, knowledge)
    if (event.body !== event.reading.body) this.doubtGroup(event, knowledge)
  }

  private countFields(event: ImportedSend): void {
    const { kind } = event.sent.message
    const { mapping } = this.reader
    if (kind === 'client' || kind === 'zombie') return
    if (kind === 'other') this.run.unknown.take(event, mapping)
    if (this.fields?.mapping !== mapping) this.endMapping()
    this.fields ??= new FieldCensus(mapping)
    this.fields.take(event, this.listener.knowledge())
  }

  private doubtTermZero({ sent: { message }, body }: ImportedSend, { report }: Knowledge): void {
    const isRequest = message.kind === 'RequestVote' || isFromLeader(message)
    if (!isRequest || message.term !== 0 || !this.reader.mapping.fields.has('term')) return
    const mayHideTerm = leavesOf(body).some(
      ({ key, value }) => !isRoutingKey(key) && (integer(value) ?? 0) > 0,
    )
    if (mayHideTerm)
      report.doubt('term-zero', {
        text: 'the mapping gives this request term 0. If requests have another name for the term, list both names in the mapping.',
        undermines: 'all',
        allowsPass: true,
        remark: 'term-zero',
      })
  }

  /** An envelope may say which of a store's Raft groups the message belongs to, as TinyKV's does. */
  private doubtGroup({ sent: { src }, body }: ImportedSend, { report }: Knowledge): void {
    const key = Object.keys(body).find((each) => /^(region|group|shard|range)_?id$/i.test(each))
    const group = key === undefined ? undefined : nameOf(body[key])?.slice(0, maxGroupLength)
    if (group === undefined) return
    const { groups } = this.run
    if (group !== (groups.get(src) ?? put(groups, src, group)))
      report.doubt('second-group', {
        text: `${label(src)} sends with a second ${key}. Give each Raft group a trace of its own.`,
        undermines: 'all',
      })
  }
}

const newRun = () => ({
  unknown: new UnknownMessages(),
  states: new StateCensus(),
  acks: new UnreadAcks(),
  /** By server: the Raft group of its first message. */
  groups: new Map<string, string>(),
})

function commandsOf(event: ImportedEvent): readonly Command[] {
  if (event.ev === 'send') return event.entries
  if (event.ev === 'state') return event.change.log?.entries ?? []
  return event.ev === 'apply' ? [event] : []
}

function remarkOnOperands(commands: readonly Command[], { report }: Knowledge): void {
  const name = commands.find(({ unreadOperand }) => unreadOperand)?.unreadOperand
  if (name !== undefined)
    report.remark(
      'unread-operand',
      `the field "${name}" beside a command is not compared. If it is a part of the command, write the whole command as one object.`,
    )
}
