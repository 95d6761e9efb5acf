import { printable } from '../../core/lib/printable'
import { missingTraffic, progressRemarks, rulesNotApplied, blindSpots } from './coverage'
import { type Doubt, indexRules, undermines } from './doubt'
import { mergeDrafts } from './draft-mapping'
import { FieldCensus } from './field-census'
import { Knowledge, put, type Reporter } from './knowledge'
import { LineOrder } from './line-order'
import type { Mapping } from './mapping'
import { observe } from './observe'
import { TraceReader } from './reader'
import type { JsonObject, SendEvent, TraceEvent } from './trace'
import { UnknownMessages } from './unknown-messages'
import type { Citation, Finding, RuleName, Verdict } from './verdict'

/** Judges a whole trace. Throws CannotJudge if it is refused. */
export function judgeTrace(text: string, mapping?: Mapping): Verdict {
  const judge = new TraceJudge({ mapping })
  judge.write(text)
  return judge.end()
}

interface JudgeOptions {
  readonly mapping?: Mapping | undefined
  /** Called after each event, with what is known about its run by then. */
  readonly onEvent?: (event: TraceEvent, knowledge: Knowledge) => void
}

const maxProblems = 8
const maxProblemLength = 1200

/**
 * Reads the traffic of any Raft, in pieces of text, and finds the first message that no correct server could
 * have sent. `write` and `end` throw CannotJudge if the trace is refused.
 */
export class TraceJudge {
  /** The first finding so far. It is withdrawn if a doubt turns up that undermines it. */
  finding: Finding | null = null
  /** Whether a message could not be read. No later one is accused, and the trace doesn't pass. */
  isUnreadable = false
  private readonly reader: TraceReader
  private readonly reporter: Reporter = {
    accuse: (rule, text, proof, index) => this.accuse(rule, text, proof, index ?? null),
    remark: (name, text) => {
      const remark =
        this.remarks.get(name) ?? put(this.remarks, name, { text, line: this.line, count: 0 })
      remark.count++
    },
    gap: (reason) => {
      if (!this.run.hasGap)
        this.weigh([
          { text: `Line ${this.line}: ${reason}. The trace has a gap there.`, undermines: [] },
        ])
      this.run.hasGap = true
    },
  }
  private run = new Knowledge({}, this.reporter)
  private order = new LineOrder()
  private unknown = new UnknownMessages()
  private census: FieldCensus | null = null
  private runLine = 1
  private line = 0
  private t: number | null = null
  /** The server that acts in the current event. It becomes null when it is accused, so that an event has one finding at most. */
  private actor: string | null = null
  private draft: JsonObject | null = null
  /** Counts the lines of servers between their crash and their boot. */
  private whileDown = 0
  private isOrdered = true
  private isOverruled = false
  private hasMatchIndex = false
  /** Remarks about the last run, and about fields that were taken as 0. Only a pass shows them. */
  private runRemarks: Verdict['remarks'] = []
  private fieldRemarks: Verdict['remarks'] = []
  private readonly problems: string[] = []
  private readonly later = new Map<RuleName, { rule: RuleName; line: number; count: number }>()
  private readonly remarks = new Map<string, { text: string; line: number; count: number }>()
  private readonly notApplied = new Map<string, Verdict['notApplied'][number]>()
  private readonly read = {
    runs: 0,
    servers: 0,
    messages: 0,
    leaders: 0,
    applies: 0,
    committed: null as number | null,
  }

  constructor({ mapping, onEvent }: JudgeOptions = {}) {
    this.reader = new TraceReader((event) => {
      this.take(event)
      onEvent?.(event, this.run)
    }, mapping)
  }

  /** How many of Raft's messages were understood so far. */
  get messages(): number {
    return this.read.messages + this.run.counts.messages
  }

  /** How many lines were read so far. */
  get lines(): number {
    return this.reader.lines
  }

  write(text: string): void {
    this.reader.write(text)
  }

  end(): Verdict {
    this.reader.end()
    this.endRun()
    this.endMapping()
    const { finding, problems, read, reader, whileDown } = this
    if (read.messages === 0 && problems.length === 0 && finding === null)
      problems.push(
        this.line === 0
          ? 'No line is an event of a trace, such as {"ev":"send","id":1,"src":"a","dest":"b","body":{…}}. Each event must be on one line.'
          : 'The trace has no RequestVote or AppendEntries between servers. If they have other names and fields, give a mapping.',
      )
    const notApplied = [...this.notApplied.values()]
    if (!this.hasMatchIndex)
      notApplied.push({ rules: ['acks-too-much'], reason: 'no reply has a matchIndex' })
    if (read.applies === 0)
      notApplied.push({
        rules: ['applies-out-of-order', 'applies-differently'],
        reason: 'the trace has no apply lines',
      })
    const remarks = [...this.remarks].map(([name, { text, line, count }]) => ({
      name,
      text: `Line ${line}${count > 1 ? ` and ${count - 1} more` : ''}: ${text}`,
    }))
    const result = this.result
    if (result === 'nothing forbidden') remarks.push(...this.fieldRemarks, ...this.runRemarks)
    return {
      result,
      finding,
      later: [...this.later.values()],
      problems,
      draftMapping: this.draft,
      remarks: remarks.map(({ name, text }) => ({ name, text: printable(text) })),
      notApplied,
      isOrdered: this.isOrdered,
      read: { lines: reader.lines, ...read },
      skipped: {
        ...reader.skipped,
        ...(whileDown > 0 && { 'lines between a crash and a boot': whileDown }),
      },
    }
  }

  private get result(): Verdict['result'] {
    if (this.finding !== null) return 'forbidden'
    return this.problems.length > 0 ? 'cannot be judged' : 'nothing forbidden'
  }

  private take(event: TraceEvent): void {
    this.line = event.line
    this.t = event.t
    this.actor = actorOf(event)
    if (event.ev === 'start') {
      this.endRun()
      this.run = new Knowledge(event, this.reporter)
      this.runLine = event.line
    }
    if (event.ev === 'send') this.takeMessage(event)
    this.order.take(event)
    if (event.ev === 'finding' && event.faultyLine !== null && this.run.isSimulated)
      this.overrule(event, event.faultyLine)
    else observe(this.run, event)
  }

  /** A simulator knows more than its messages show. Its finding takes the place of the judge's own in that run. */
  private overrule(
    { rule, node, index, text }: TraceEvent & { ev: 'finding' },
    line: number,
  ): void {
    if (this.isOverruled || (this.finding !== null && this.finding.line < this.runLine)) return
    this.finding = {
      rule,
      line: Math.min(Math.max(line, this.runLine), this.line),
      node,
      index,
      text: printable(text),
      proof: [],
    }
    this.later.clear()
    this.isOverruled = true
  }

  private takeMessage(event: SendEvent): void {
    const { kind } = event.sent.message
    const { mapping } = this.reader
    if (kind === 'client' || kind === 'zombie') return
    if (kind === 'other') this.unknown.take(event, mapping)
    if (kind === 'unreadable') {
      this.isUnreadable = true
      this.run.hasGap = true
    }
    if (this.census?.mapping !== mapping) this.endMapping()
    this.census ??= new FieldCensus(mapping)
    this.census.take(event, this.run)
  }

  private accuse(
    rule: RuleName,
    text: string,
    proof: readonly Citation[],
    index: number | null,
  ): void {
    const { line, actor: node } = this
    // Once a message is unreadable, the others may have been misread.
    if (node === null || this.isUnreadable || this.isOverruled) return
    this.actor = null
    if (this.finding !== null) {
      const later = this.later.get(rule) ?? put(this.later, rule, { rule, line, count: 0 })
      later.count++
      return
    }
    this.order.accuse(node, this.t, line)
    const cited = proof
      .filter((each, at) => proof.findIndex((other) => other.line === each.line) === at)
      .map((each) => ({ line: each.line, text: printable(each.text) }))
    this.finding = {
      rule,
      line,
      node,
      index,
      text: printable(text),
      proof: cited.sort((a, b) => a.line - b.line),
    }
  }

  /**
   * Withdraws the finding if a doubt undermines it, and reports the doubts that matter as problems. This is the only
   * place where doubts change the verdict. A finding before line `from` belongs to an earlier run, and stays.
   */
  private weigh(doubts: readonly Doubt[], from = 0, mapping = this.reader.mapping): void {
    if (this.isOverruled) return
    const { finding, problems } = this
    const undermining = doubts.filter(
      (doubt) => finding !== null && finding.line >= from && undermines(doubt, finding),
    )
    if (undermining.length > 0) {
      this.finding = null
      this.later.clear()
    }
    const reported = [
      ...doubts.filter((doubt) => !doubt.allowsPass),
      ...undermining.filter((doubt) => doubt.allowsPass),
    ]
    for (const [at, { text, fields }] of reported.entries()) {
      const hasNewFields = fields !== undefined && fields !== reported[at - 1]?.fields
      const sentence = hasNewFields ? `${text} Its fields: ${fields}.` : text
      const problem = printable(sentence, maxProblemLength)
      if (problems.length < maxProblems && !problems.includes(problem)) problems.push(problem)
    }
    const parts = reported.flatMap(({ draft }) => (draft ? [draft] : []))
    this.draft = mergeDrafts(this.draft ?? mapping.json, parts) ?? this.draft
  }

  private endMapping(): void {
    const { census } = this
    if (census === null) return
    this.census = null
    this.fieldRemarks = census.remarks()
    const { guessedAt } = this.reader.firstIndex
    const doubts = census.doubts()
    if (guessedAt !== null)
      doubts.push({
        text: `Line ${guessedAt}: an index is null, and no message shows whether the first entry has index 0 or 1. Say so in a mapping.`,
        draft: { firstIndex: '<0 or 1>' },
        undermines: indexRules,
        allowsPass: true,
      })
    this.weigh(doubts, 0, census.mapping)
  }

  private endRun(): void {
    const { run, order, unknown, read, finding, runLine } = this
    const { counts } = run
    this.run = new Knowledge({}, this.reporter)
    this.order = new LineOrder()
    this.unknown = new UnknownMessages()
    this.whileDown += counts.whileDown
    read.applies += counts.applies
    const accused = run.servers.get(finding?.node ?? '')
    const wasCandidate = accused !== undefined && accused.candidacies.size > 0
    const servers = Math.max(run.members.size, run.servers.size)
    const disorder = run.isSimulated ? [] : order.doubts(servers, wasCandidate)
    this.isOrdered &&= disorder.every(({ allowsPass }) => allowsPass)
    // A gap has been reported already, and explains why messages are missing.
    const missing = (run.isSimulated ? [] : missingTraffic(run, order, runLine)).map((doubt) =>
      run.hasGap ? { ...doubt, allowsPass: true } : doubt,
    )
    this.weigh([...unknown.doubts(run), ...missing, ...disorder], runLine)
    if (order.firstFall !== null && this.isOrdered && !this.remarks.has('time-falls')) {
      const text = 'the time goes back. The verdict rests on the order of the lines.'
      this.remarks.set('time-falls', { text, line: order.firstFall, count: 1 })
    }
    if (counts.messages === 0) return
    read.runs++
    read.servers = Math.max(read.servers, servers)
    read.messages += counts.messages
    read.leaders += run.leaders.size
    const committed = run.announcements.at(-1)?.index
    if (committed !== undefined) read.committed = Math.max(read.committed ?? 0, committed)
    const where = read.runs > 1 ? `In the last run, from line ${this.runLine}: ` : ''
    const progress = committed === undefined ? progressRemarks(run) : []
    this.runRemarks = [...progress, ...blindSpots(run)].map(({ name, text }) => ({
      name,
      text: where + text,
    }))
    this.hasMatchIndex ||= counts.withMatchIndex > 0
    for (const each of rulesNotApplied(run)) this.notApplied.set(each.reason, each)
  }
}

function actorOf(event: TraceEvent): string | null {
  if (event.ev === 'send') return event.sent.src
  return 'node' in event ? event.node : null
}
