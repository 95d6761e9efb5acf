import { missingTraffic, progressRemarks, rulesNotApplied, unseenYes } from './coverage'
import { explainUnreadable } from './draft-mapping'
import { printable } from './json-lines'
import { Knowledge, put, type Reporter } from './knowledge'
import type { Mapping } from './mapping'
import { observe } from './observe'
import { TraceReader } from './reader'
import { isObject, type JsonObject, type TraceEvent } from './trace'
import type { Citation, Finding, RuleName, Verdict } from './verdict'

/** Judges a whole trace. Throws a TraceError if it is refused. */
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

/**
 * Reads the traffic of any Raft, in pieces of text, and finds the first message that no correct server could
 * have sent. `write` and `end` throw a TraceError if the trace is refused.
 */
export class TraceJudge {
  /** The first finding so far. `end` withdraws it if a whole kind of message turns out to be unrecorded. */
  finding: Finding | null = null
  private readonly reader: TraceReader
  private readonly reporter: Reporter = {
    accuse: (rule, text, proof) => this.accuse(rule, text, proof),
    remark: (name, text) => {
      const remark =
        this.remarks.get(name) ?? put(this.remarks, name, { text, line: this.line, count: 0 })
      remark.count++
    },
    gap: (reason) => {
      if (!this.run.hasGap)
        this.addProblem(`Line ${this.line}: ${reason}. The trace has a gap there.`)
      this.run.hasGap = true
    },
  }
  private run = new Knowledge({}, this.reporter)
  private runLine = 0
  private line = 0
  /** The server that acts in the current event, until it is accused: an event has one finding at most. */
  private actor: string | null = null
  private draft: JsonObject | null = null
  private whileDown = 0
  private hasMatchIndex = false
  private stalled: Verdict['remarks'] = []
  private readonly unreadable = new Set<string>()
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

  write(text: string): void {
    this.reader.write(text)
  }

  end(): Verdict {
    this.reader.end()
    this.endRun()
    const { finding, problems, read, reader, whileDown } = this
    if (read.messages === 0 && problems.length === 0)
      problems.push(
        this.line === 0
          ? 'No line is an event of a trace, such as {"ev":"send","id":1,"src":"a","dest":"b","body":{…}}. Each event must be on one line, with these keys in lower case.'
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
    const result =
      finding !== null
        ? 'forbidden'
        : problems.length > 0
          ? 'cannot be judged'
          : 'nothing forbidden'
    if (result === 'nothing forbidden') remarks.push(...this.stalled)
    return {
      result,
      finding,
      later: [...this.later.values()],
      problems,
      draftMapping: this.draft,
      remarks: remarks.map(({ name, text }) => ({ name, text: printable(text) })),
      notApplied,
      read: { lines: reader.lines, ...read },
      skipped: {
        ...reader.skipped,
        ...(whileDown > 0 && { 'lines between a crash and a boot': whileDown }),
      },
    }
  }

  private take(event: TraceEvent): void {
    this.line = event.line
    this.actor = event.ev === 'send' ? event.sent.src : event.ev === 'apply' ? event.node : null
    if (event.ev === 'start') {
      this.endRun()
      this.run = new Knowledge(event, this.reporter)
      this.runLine = event.line
    }
    if (event.ev === 'send' && event.sent.message.kind === 'unreadable')
      for (const key of event.sent.message.missing) this.noteUnreadable(key, event)
    observe(this.run, event)
  }

  private accuse(rule: RuleName, text: string, proof: readonly Citation[]): void {
    const { line, actor: node } = this
    // Once a message is unreadable, the others may have been misread.
    if (node === null || this.unreadable.size > 0) return
    this.actor = null
    if (this.finding !== null) {
      const later = this.later.get(rule) ?? put(this.later, rule, { rule, line, count: 0 })
      later.count++
      return
    }
    const cited = proof
      .filter((each, at) => proof.findIndex((other) => other.line === each.line) === at)
      .map((each) => ({ line: each.line, text: printable(each.text) }))
    this.finding = {
      rule,
      line,
      node,
      text: printable(text),
      proof: cited.sort((a, b) => a.line - b.line),
    }
  }

  private noteUnreadable(key: string, event: Extract<TraceEvent, { ev: 'send' }>): void {
    this.run.hasGap = true
    const id = key === 'types' ? `types.${event.sent.name}` : key
    if (this.unreadable.has(id) || this.unreadable.size >= maxProblems) return
    this.unreadable.add(id)
    const { problem, draft } = explainUnreadable(key, event)
    const before = this.draft ?? this.reader.mapping.json
    const types = isObject(before.types) &&
      isObject(draft.types) && { types: { ...before.types, ...draft.types } }
    this.draft = { ...before, ...draft, ...types }
    this.addProblem(problem)
  }

  private addProblem(text: string): void {
    if (this.problems.length < maxProblems && !this.problems.includes(text))
      this.problems.push(printable(text, 1000))
  }

  private endRun(): void {
    const { run, read, finding } = this
    const { counts } = run
    this.run = new Knowledge({}, this.reporter)
    this.whileDown += counts.whileDown
    read.applies += counts.applies
    if (counts.messages === 0) return
    const rule = finding !== null && finding.line >= this.runLine ? finding.rule : null
    const missing =
      rule === null && run.hasGap
        ? null
        : (unseenYes(run, rule, this.reader.mapping) ?? missingTraffic(run, rule))
    if (missing !== null) this.addProblem(missing)
    if (missing !== null && rule !== null) {
      this.finding = null
      this.later.clear()
    }
    read.runs++
    read.servers = Math.max(read.servers, run.members.size, run.servers.size)
    read.messages += counts.messages
    read.leaders += run.leaders.size
    const committed = run.announcements.at(-1)?.index
    if (committed !== undefined) read.committed = Math.max(read.committed ?? 0, committed)
    const where = read.runs > 1 ? `In the last run, from line ${this.runLine}: ` : ''
    this.stalled = (committed === undefined ? progressRemarks(run) : []).map(({ name, text }) => ({
      name,
      text: where + text,
    }))
    this.hasMatchIndex ||= counts.withMatchIndex > 0
    for (const each of rulesNotApplied(run)) this.notApplied.set(each.reason, each)
  }
}
