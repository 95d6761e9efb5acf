import { printable } from '../../../../core/lib/printable'
import { label } from '../rules/citations'
import type { Doubt } from '../doubt'
import { isRoutingKey, type Leaf, leavesOf, nameOf } from './fields'
import type { Knowledge } from '../rules/knowledge'
import { stateRules } from '../rule-table'
import { normalize } from './spellings'
import type { JsonObject, StateChange } from '../trace'
import type { ImportedEvent } from './imported-event'
import type { RuleName, Verdict } from '../verdict'
import { ShiftedLogs } from './shifted-logs'

/** Each variable with the rules that need it, and the names under which it may hide. */
const variables = {
  currentTerm: {
    rules: ['vote-changes', 'deletes-without-conflict', 'match-unproven'],
    hint: /^(my|cur.*)?(term|epoch|view|ballot)$/,
  },
  votedFor: { rules: ['vote-changes'], hint: /vote$|voted|votefor|ballot/ },
  log: {
    rules: [
      'deletes-without-conflict',
      'commits-unmatched',
      'commits-too-early',
      'commits-differently',
    ],
    hint: /(logs?|entries|terms)$/,
  },
  commitIndex: {
    rules: ['commits-unmatched', 'commits-too-early', 'commits-differently'],
    hint: /commit/,
  },
  matchIndex: { rules: ['match-unproven'], hint: /match/ },
  role: { rules: ['match-unproven'], hint: null },
} satisfies Partial<Record<keyof StateChange, { rules: RuleName[]; hint: RegExp | null }>>

type Variable = keyof typeof variables

function mayHold({ key, path, value }: Leaf, name: Variable): boolean {
  if (name === 'log' && !Array.isArray(value)) return false
  // The leaves of matchIndex have the servers' names.
  return variables[name].hint?.test(name === 'matchIndex' ? normalize(path) : key) ?? false
}

const maxUnread = 24

/** Follows what the `state` lines of a run show, so that none of them is skipped in silence. */
export class StateCensus {
  private firstLine: number | null = null
  private readonly read = new Set<string>()
  /** By path. */
  private readonly unread = new Map<string, Leaf & { line: number; namesServer: boolean }>()
  /** The first event that is skipped although it has a server's variables. */
  private skipped: { readonly line: number; readonly name: string } | null = null
  private readonly lastChanges = new Map<string, StateChange>()
  private readonly shiftedLogs = new ShiftedLogs()
  private writesEmptyVote = false
  private leftOutVote: Doubt | null = null

  take(event: ImportedEvent, run: Knowledge): void {
    const { line } = event
    if (event.ev === 'other') this.takeSkipped(event.json, line, run)
    if (event.ev === 'crash' || event.ev === 'boot') {
      this.lastChanges.delete(event.node)
      this.shiftedLogs.takeRestart(event.node)
    }
    if (event.ev === 'send') this.shiftedLogs.takeMessage(event.sent)
    if (event.ev !== 'state') return
    this.firstLine ??= line
    this.shiftedLogs.take(event)
    for (const key in event.change) if (key in variables) this.read.add(key)
    for (const leaf of leavesOf(event.unread)) {
      if (isRoutingKey(leaf.key)) continue
      if (!this.unread.has(leaf.path) && this.unread.size >= maxUnread) continue
      const known = this.unread.get(leaf.path) ?? { ...leaf, line, namesServer: false }
      const { value } = leaf
      known.namesServer ||=
        typeof value === 'string' && value !== event.node && run.members.has(value)
      this.unread.set(leaf.path, known)
    }
    if (!event.change.isSaved) this.takeVote(event.node, event.change, line)
  }

  doubts(run: Knowledge): Doubt[] {
    const { firstLine, skipped, leftOutVote } = this
    if (firstLine === null) {
      if (skipped === null) return []
      const advice = run.hasStates
        ? `the event "${skipped.name}" has a server's variables, but is not read. If it means "state", call it that.`
        : 'this state line is not read, and it could show a mistake. Write "states": true in the start line, or "states": false to skip such lines.'
      return [{ text: `Line ${skipped.line}: ${advice}`, undermines: [] }]
    }
    const ofVote = leftOutVote === null || this.writesEmptyVote ? [] : [leftOutVote]
    return [...this.doubtUnread(), ...ofVote, ...this.shiftedLogs.doubts(run)]
  }

  notApplied({ hasStates }: Knowledge): Verdict['notApplied'] {
    if (!hasStates) return []
    if (this.firstLine === null)
      return [
        { rules: Object.keys(stateRules) as RuleName[], reason: 'the trace has no state lines' },
      ]
    return this.absent().map((name) => ({
      rules: variables[name].rules,
      reason: `${name} was read from no state line`,
    }))
  }

  private absent(): Variable[] {
    return (Object.keys(variables) as Variable[]).filter((name) => !this.read.has(name))
  }

  private doubtUnread(): Doubt[] {
    const unread = [...this.unread.values()]
    const [first] = unread
    if (first === undefined) return []
    const doubts = this.absent().flatMap((name): Doubt | [] => {
      const suspect = unread.find(
        (leaf) =>
          mayHold(leaf, name) ||
          (name === 'votedFor' && leaf.namesServer && !leaf.key.includes('leader')),
      )
      if (suspect === undefined) return []
      const text = `Line ${suspect.line}: no state line has ${name}, and "${printable(suspect.path, 60)}" is not read. If it means "${name}", call it that, beside "node". If not, remove it.`
      return { text, undermines: [] }
    })
    if (doubts.length > 0) return doubts
    const paths = unread.map(({ path }) => printable(path, 60)).join(', ')
    const text = `Line ${first.line}: these fields of state lines are not read: ${paths}. The judge reads ${Object.keys(variables).join(', ')}, logFrom, lastIncludedIndex, lastIncludedTerm, and a role only as a word.`
    return [{ text, undermines: [], allowsPass: this.read.size > 0, remark: 'unread-state' }]
  }

  private takeSkipped(json: JsonObject, line: number, run: Knowledge): void {
    if (run.hasStates === false || this.skipped !== null || this.firstLine !== null) return
    const name = printable(nameOf(json.ev) ?? '', 60)
    const isState = normalize(name) === 'state'
    if (!isState && !run.hasStates) return
    const telling = ['votedFor', 'log', 'matchIndex'] as const
    if (leavesOf(json).some((leaf) => telling.some((name) => mayHold(leaf, name))))
      this.skipped = { line, name }
    else if (isState)
      run.report.remark(
        'states',
        'state lines are only checked with "states":true in the start line.',
      )
  }

  /** An encoder that leaves out empty values writes a cleared vote like one that has not changed. */
  private takeVote(node: string, change: StateChange, line: number): void {
    const last = this.lastChanges.get(node)
    this.lastChanges.set(node, change)
    this.writesEmptyVote ||= change.votedFor === null
    if (last?.votedFor == null || 'votedFor' in change || change.currentTerm === undefined) return
    const rest = Object.keys(last).filter((key) => key !== 'votedFor')
    const repeatsTheRest = rest.join() === Object.keys(change).join()
    if (!repeatsTheRest || this.leftOutVote?.allowsPass === false) return
    const isNewTerm = change.currentTerm !== last.currentTerm
    if (isNewTerm && this.leftOutVote !== null) return
    this.leftOutVote = {
      text: `Line ${line}: the state of ${label(node)} leaves out only votedFor, which may mean the same vote or none. Write it, as null if there is no vote.`,
      undermines: ['vote-changes'],
      from: this.leftOutVote?.from ?? line,
      allowsPass: isNewTerm,
    }
  }
}
