import { type Assumption, isAboutRecorder } from '../../../core/lib/assumptions'
import type { Doubt } from './doubt'
import { stateRules } from './rule-table'
import type { Citation, Finding, RuleName, Verdict } from './verdict'

/** The findings that have the same rule and the same needs. Only the first is kept whole. */
interface Group {
  readonly first: Finding
  /** Also those that the recorder has vouched for, since the file may speak against them all the same. */
  readonly needs: readonly Assumption[]
  /** The lines of the others, rising. */
  readonly repeats: number[]
}

/** Collects the findings of a trace, withdraws those that a doubt undermines, and chooses the one for the verdict. */
export class Findings {
  /** In the order of their first lines. */
  private readonly groups = new Map<string, Group>()

  add(finding: Finding, needs: readonly Assumption[]): void {
    const key = [finding.rule, needs.join(), finding.assumes.join()].join(';')
    const group = this.groups.get(key)
    if (group === undefined) this.groups.set(key, { first: finding, needs, repeats: [] })
    else group.repeats.push(finding.line)
  }

  /** Whether a finding would be left if these doubts were weighed now. */
  survives(doubts: readonly Doubt[]): boolean {
    return [...this.groups.values()].some(
      (group) =>
        !doubts.some((each) => undermines(each, group) && group.first.line >= (each.from ?? 0)),
    )
  }

  /**
   * Withdraws the findings from line `from` on that a doubt undermines. This is the only place where that happens.
   * Returns the doubts that have withdrawn a finding before the first one that stands.
   */
  weigh(doubts: readonly Doubt[], from: number): readonly Doubt[] {
    const withdrawn = new Map<Doubt, number>()
    for (const [key, group] of this.groups)
      for (const doubt of doubts.filter((each) => undermines(each, group))) {
        const firstInDoubt = Math.max(from, doubt.from ?? 0)
        const { first, repeats } = group
        repeats.length = repeats.findLastIndex((line) => line < firstInDoubt) + 1
        if (first.line < firstInDoubt) continue
        this.groups.delete(key)
        if (!withdrawn.has(doubt)) withdrawn.set(doubt, first.line)
      }
    const [standing] = this.groups.values()
    const standingLine = standing?.first.line ?? Infinity
    return [...withdrawn].filter(([, line]) => line < standingLine).map(([doubt]) => doubt)
  }

  /** Names a hole in the findings from its line on. */
  nameHole(hole: Citation): void {
    for (const { first } of this.groups.values())
      if (first.line >= hole.line && first.assumes.includes('no-missing-lines'))
        first.hole = hole.text
  }

  choose(): Pick<Verdict, 'finding' | 'earlier' | 'later'> {
    const groups = [...this.groups.values()]
    const first = groups[0]?.first ?? null
    // A finding that only assumes something about the cluster stays first, because later findings mostly follow from it.
    const finding =
      groups.find((group) => !group.first.assumes.some(isAboutRecorder))?.first ?? first
    const later = new Map<RuleName, Verdict['later'][number]>()
    function countLater(rule: RuleName, line: number, count: number): void {
      const known = later.get(rule) ?? { line, count: 0 }
      later.set(rule, { rule, line: Math.min(line, known.line), count: count + known.count })
    }
    for (const group of groups) {
      const { rule, line } = group.first
      if (line !== first?.line && line !== finding?.line) countLater(rule, line, 1)
      const [next] = group.repeats
      if (next !== undefined) countLater(rule, next, group.repeats.length)
    }
    return {
      finding,
      earlier: first === finding ? null : first,
      later: [...later.values()].sort((a, b) => a.line - b.line),
    }
  }
}

function undermines({ undermines: target }: Doubt, { first, needs }: Group): boolean {
  if (typeof target === 'string') return target === 'all' || needs.includes(target)
  // The state rules compare states with everything that the messages show. So a doubt about any message reaches them too.
  return target.includes(first.rule) || (isStateRule(first.rule) && !target.every(isStateRule))
}

const isStateRule = (rule: RuleName): boolean => rule in stateRules
