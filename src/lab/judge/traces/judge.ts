import { printable } from '../../../core/lib/printable'
import { type Assumption, assumptions, isAboutRecorder } from '../../../core/lib/assumptions'
import {
  missingTraffic,
  progressRemarks,
  rulesNotApplied,
  blindSpots,
  uncheckedParts,
} from './doubts/coverage'
import { diskRules, type Doubt, indexRules } from './doubt'
import { mergeDrafts } from './importer/draft-mapping'
import { Findings } from './findings'
import { Knowledge, put, type Reporter } from './rules/knowledge'
import { LineOrder } from './doubts/line-order'
import type { Mapping } from './importer/mapping'
import { MissingLines } from './doubts/missing-lines'
import { doubtVoters } from './doubts/voters'
import { observe } from './rules/observe'
import type { ImportedEvent } from './importer/imported-event'
import { type ImportListener, TraceImporter } from './importer/importer'
import { rules } from './rule-table'
import type { JsonObject, TraceEvent } from './trace'
import type { Finding, Verdict } from './verdict'

/** Judges a whole trace. Throws CannotJudge if it is refused. */
export function judgeTrace(text: string, mapping?: Mapping): Verdict {
  const judge = new TraceJudge({ mapping })
  judge.write(text)
  return judge.end()
}

interface JudgeOptions {
  readonly mapping?: Mapping | undefined
  /** Called after each event, with what is known about its run by then. */
  readonly onEvent?: (event: ImportedEvent, knowledge: Knowledge) => void
}

/** The first entry may have an index up to this. */
const maxFirstIndex = 2
const maxProblems = 8
const maxProblemLength = 1200

/**
 * Reads the traffic of any Raft, in pieces of text, and finds the first message that no correct server could
 * have sent. `write` and `end` throw CannotJudge if the trace is refused.
 */
export class TraceJudge {
  /** Whether a message could not be read. No later one is accused, and the trace doesn't pass. */
  private isUnreadable = false
  /** The findings of the latest event. They may still be withdrawn. */
  newFindings: Finding[] = []
  private readonly importer: TraceImporter
  private readonly reporter: Reporter = {
    accuse: (rule, text, proof, index = null, needs = []) =>
      this.accuse({ rule, text, proof, index }, needs),
    doubt: (name, doubt) => {
      const { line, signs } = this
      if (!signs.doubts.has(name))
        signs.doubts.set(name, { ...doubt, text: `Line ${line}: ${doubt.text}`, from: line })
    },
    remark: (name, text) => {
      // Most remarks conclude from silence.
      if (this.run.hasGap) return
      const remark =
        this.remarks.get(name) ?? put(this.remarks, name, { text, line: this.line, count: 0 })
      remark.count++
    },
    gap: (reason) => {
      if (!this.run.hasGap)
        this.reporter.doubt('gap', {
          text: `${reason}. The trace has a gap there.`,
          undermines: 'no-missing-lines',
        })
      this.run.hasGap = true
      this.signs.order.takeGap()
    },
  }
  private run = new Knowledge({}, this.reporter)
  private signs = newSigns()
  private readonly findings = new Findings()
  private runLine = 1
  private line = 0
  private t: number | null = null
  /** The server that acts in the current event. */
  private actor: string | null = null
  /** How many assumptions about the recorder the current event's finding makes. Another finding of that event counts only if it makes fewer. */
  private fewestNeeds = Infinity
  private draft: JsonObject | null = null
  /** Counts the lines of servers between their crash and their boot. */
  private whileDown = 0
  private isOrdered = true
  private simulatorFinding: Finding | null = null
  private lostEntry: Verdict['lostEntry'] = null
  private hasMatchIndex = false
  /** Remarks about the last run. Only a pass shows them. */
  private runRemarks: Verdict['remarks'] = []
  private readonly problems: string[] = []
  /** By name: the doubts that have changed nothing, but are worth a remark. */
  private readonly harmlessDoubts = new Map<string, string>()
  private readonly remarks = new Map<string, { text: string; line: number; count: number }>()
  private readonly notApplied = new Map<string, Verdict['notApplied'][number]>()
  private readonly notChecked = new Set<string>()
  private readonly read = {
    runs: 0,
    servers: 0,
    messages: 0,
    leaders: 0,
    applies: 0,
    committed: null as number | null,
  }

  constructor({ mapping, onEvent }: JudgeOptions = {}) {
    const listener: ImportListener = {
      knowledge: () => this.run,
      event: (event) => {
        this.take(event)
        onEvent?.(event, this.run)
        return this.newFindings
      },
      notice: (notice, line) => this.signs.missing.takeNotice(notice, line),
      endMapping: (doubts, ended) => this.weigh(doubts, 0, ended),
    }
    this.importer = new TraceImporter(listener, mapping)
  }

  /** Whether there is a finding so far. A doubt that turns up later may still withdraw it. */
  get hasFinding(): boolean {
    return this.findings.survives(unsettled([...this.signs.doubts.values()], this.run))
  }

  /** How many lines were read so far. */
  get lines(): number {
    return this.importer.reader.lines
  }

  write(text: string): void {
    this.importer.reader.write(text)
  }

  end(): Verdict {
    this.importer.reader.end()
    this.endRun()
    this.importer.endMapping()
    const { simulatorFinding, problems, read, whileDown } = this
    const { reader, fieldRemarks } = this.importer
    const { finding, earlier, later } =
      simulatorFinding === null
        ? this.findings.choose()
        : { finding: simulatorFinding, earlier: null, later: [] }
    if (read.messages === 0 && problems.length === 0 && finding === null)
      problems.push(
        this.line === 0
          ? 'No line is an event of a trace, such as {"ev":"send","id":1,"src":"a","dest":"b","body":{…}}.'
          : 'The trace has no RequestVote or AppendEntries between servers. If they have other names and fields, give a mapping.',
      )
    const notApplied = [...this.notApplied.values()]
    if (!this.hasMatchIndex)
      notApplied.push({ rules: ['acks-too-much'], reason: 'no reply has a matchIndex' })
    if (read.applies === 0)
      notApplied.push({
        rules: [
          'applies-out-of-order',
          'applies-differently',
          'applies-uncommitted',
          'applies-wrong-entry',
        ],
        reason: 'the trace has no apply lines',
      })
    const remarks = [...this.remarks].map(([name, { text, line, count }]) => ({
      name,
      text: `Line ${line}${count > 1 ? ` and ${count - 1} more` : ''}: ${text}`,
    }))
    for (const [name, text] of this.harmlessDoubts) remarks.push({ name, text })
    const result = this.resultWith(finding)
    if (result === 'nothing forbidden') remarks.push(...fieldRemarks, ...this.runRemarks)
    return {
      result,
      finding,
      earlier,
      later,
      lostEntry: result === 'nothing forbidden' ? this.lostEntry : null,
      problems,
      draftMapping: this.draft,
      remarks: remarks.map(({ name, text }) => ({ name, text: printable(text) })),
      notApplied,
      notChecked: result === 'nothing forbidden' ? [...this.notChecked] : [],
      isOrdered: this.isOrdered,
      read: { lines: reader.lines, ...read },
      skipped: {
        ...reader.skipped,
        ...(whileDown > 0 && { 'lines between a crash and a boot': whileDown }),
      },
    }
  }

  private resultWith(finding: Finding | null): Verdict['result'] {
    if (finding !== null) return 'forbidden'
    return this.problems.length > 0 ? 'cannot be judged' : 'nothing forbidden'
  }

  private take(event: TraceEvent): void {
    this.line = event.line
    this.t = event.t
    this.actor = actorOf(event)
    this.fewestNeeds = Infinity
    this.newFindings = []
    if (event.ev === 'start') {
      this.endRun()
      this.run = new Knowledge(event, this.reporter)
      this.runLine = event.line
    }
    if (event.ev === 'send' && event.sent.message.kind === 'unreadable') {
      this.isUnreadable = true
      this.run.hasGap = true
    }
    this.signs.order.take(event)
    this.signs.missing.take(event)
    if (event.ev === 'finding' && event.faultyLine !== null && this.run.isSimulated)
      this.overrule(event, event.faultyLine)
    else observe(this.run, event)
  }

  /** A simulator knows more than its messages show. Its finding takes the place of the judge's own in that run. */
  private overrule(
    { rule, node, index, text }: TraceEvent & { ev: 'finding' },
    line: number,
  ): void {
    const { finding } = this.findings.choose()
    if (finding !== null && finding.line < this.runLine) return
    this.simulatorFinding ??= {
      rule,
      line: Math.min(Math.max(line, this.runLine), this.line),
      node,
      index,
      text: printable(text),
      proof: [],
      assumes: [],
    }
  }

  private accuse(
    { rule, text, proof, index }: Pick<Finding, 'rule' | 'text' | 'proof' | 'index'>,
    ownNeeds: readonly Assumption[],
  ): void {
    const { line, actor: node, run } = this
    // Once a message is unreadable, the others may have been misread.
    if (node === null || this.isUnreadable) return
    const listed = [...rules[rule].needs, ...ownNeeds]
    const mayMiscount = indexRules.includes(rule) && !this.isIndexingCertain(index)
    const maySpanRuns = run.mayHaveBegunAgain && proof.length > 0
    if (mayMiscount || maySpanRuns) listed.push('no-missing-lines')
    const { crashLine, bootLine } = run.server(node)
    const spansRestart = proof.some((each) => each.line < Math.max(crashLine, bootLine))
    if (spansRestart && diskRules.includes(rule)) listed.push('disks-survive')
    const needs = assumptions.filter((each) => listed.includes(each))
    const { length: recorderNeeds } = needs.filter(isAboutRecorder)
    if (recorderNeeds >= this.fewestNeeds) return
    this.fewestNeeds = recorderNeeds
    if (needs.includes('lines-in-order')) this.signs.order.accuse(node, this.t, line)
    // A faulty leader skips an index too, so this is only named, and lets no doubt withdraw the finding.
    if (run.mayLackEntries && indexRules.includes(rule)) listed.push('no-missing-lines')
    const named = assumptions.filter((each) => listed.includes(each))
    const cited = proof
      .filter((each, at) => proof.findIndex((other) => other.line === each.line) === at)
      .map((each) => ({ line: each.line, text: printable(each.text) }))
      .sort((a, b) => a.line - b.line)
    const assumes = named.filter((each) => !run.vouches.includes(each))
    const finding = { rule, line, node, index, text: printable(text), proof: cited, assumes }
    this.findings.add(finding, needs)
    this.newFindings.push(finding)
  }

  /** False if a missing line could show that the entries count otherwise, or that one near `index` is a placeholder. */
  private isIndexingCertain(index: number | null): boolean {
    if (this.importer.reader.firstIndex.isInferred) return false
    return this.run.origin !== null || index === null || index > maxFirstIndex
  }

  /** Lets doubts withdraw the findings from line `from` on, and reports those that matter as problems. */
  private weigh(doubts: readonly Doubt[], from = 0, mapping = this.importer.reader.mapping): void {
    if (this.simulatorFinding !== null) return
    const { harmlessDoubts, problems } = this
    const decisive = this.findings.weigh(doubts, from)
    const reported = [
      ...doubts.filter((doubt) => !doubt.allowsPass),
      ...doubts.filter((doubt) => doubt.allowsPass && decisive.includes(doubt)),
    ]
    for (const { remark, text } of doubts.filter((doubt) => !reported.includes(doubt)))
      if (remark !== undefined && !harmlessDoubts.has(remark)) harmlessDoubts.set(remark, text)
    for (const [at, { text, fields }] of reported.entries()) {
      const hasNewFields = fields !== undefined && fields !== reported[at - 1]?.fields
      const sentence = hasNewFields ? `${text} Its fields: ${fields}.` : text
      const problem = printable(sentence, maxProblemLength)
      if (problems.length < maxProblems && !problems.includes(problem)) problems.push(problem)
    }
    const parts = reported.flatMap(({ draft }) => (draft ? [draft] : []))
    this.draft = mergeDrafts(this.draft ?? mapping.json, parts) ?? this.draft
  }

  private weighRun(ofImporter: readonly Doubt[]): void {
    const { run, runLine } = this
    const { order, missing, doubts } = this.signs
    if ([...run.strangers.values()].every((isServer) => isServer)) doubts.delete('stranger')
    const disorder = run.isSimulated ? [] : order.doubts(run)
    const joined = disorder.filter(({ allowsPass }) => !allowsPass)
    this.isOrdered &&= joined.length === 0 && !doubts.has('second-group')
    // A gap has been reported already, and explains why messages are missing.
    const ofTraffic = (run.isSimulated ? [] : missingTraffic(run, runLine)).map((doubt) =>
      run.hasGap ? { ...doubt, allowsPass: true } : doubt,
    )
    const ofLines = unsettled(missing.doubts(run), run)
    run.lacksMessages = ofLines.find(({ undermines }) => undermines === 'no-missing-lines')
    run.isOrderInDoubt = ofLines.some(({ undermines }) => undermines === 'lines-in-order')
    // One server's log and joined logs cause the other signs, so they are told first.
    const causes = [...order.doubtOwnLog(run), ...joined]
    const signs = [
      ...doubts.values(),
      ...ofImporter,
      ...ofTraffic,
      ...disorder,
      ...ofLines,
      ...doubtVoters(run),
    ]
    this.weigh(unsettled([...new Set([...causes, ...signs])], run), runLine)
    const hole = missing.firstHole()
    run.hole = hole?.text
    if (hole !== null) this.findings.nameHole(hole)
    if (order.firstFall !== null && this.isOrdered && !this.remarks.has('time-falls')) {
      const text = 'the time goes back. The verdict rests on the order of the lines.'
      this.remarks.set('time-falls', { text, line: order.firstFall, count: 1 })
    }
  }

  private endRun(): void {
    const { run, read } = this
    const { counts } = run
    const imported = this.importer.endRun(run)
    this.weighRun(imported.doubts)
    this.run = new Knowledge({}, this.reporter)
    this.signs = newSigns()
    this.whileDown += counts.whileDown
    read.applies += counts.applies
    if (counts.messages === 0) return
    if (!run.hasSnapshots && !run.namesSnapshot) this.lostEntry ??= run.lostEntry
    read.runs++
    read.servers = Math.max(read.servers, run.members.size, run.servers.size)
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
    for (const each of [...rulesNotApplied(run), ...imported.notApplied])
      this.notApplied.set(each.reason, each)
    for (const part of uncheckedParts(run)) this.notChecked.add(part)
  }
}

/** What looks for doubts in one run. `doubts` has those that the rules report, by name. */
const newSigns = () => ({
  order: new LineOrder(),
  missing: new MissingLines(),
  doubts: new Map<string, Doubt>(),
})

/** The doubts that the recorder's word does not settle. */
function unsettled(doubts: readonly Doubt[], { vouches }: Knowledge): readonly Doubt[] {
  return doubts.filter(({ unlessVouched }) => !vouches.some((each) => each === unlessVouched))
}

function actorOf(event: TraceEvent): string | null {
  if (event.ev === 'send') return event.sent.src
  return 'node' in event ? event.node : null
}
