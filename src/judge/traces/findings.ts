import type { Assumption } from '../assumptions'
import type { Doubt } from './doubt'
import { stateRules } from './rule-names'
import type { Finding, RuleName, Verdict } from './verdict'

/** The findings of one run that have the same rule and the same needs. Only the first is kept whole. */
interface Group {
  readonly first: Finding
  /** Also those that the recorder has vouched for, since the file may speak against them all the same. */
  readonly needs: readonly Assumption[]
  repeats: { readonly line: number; count: number } | null
}

/** Collects the findings of a trace, withdraws those that a doubt undermines, and chooses the one for the verdict. */
export class Findings {
  /** In the order of their first lines. */
  private readonly groups = new Map<string, Group>()

  add(finding: Finding, needs: readonly Assumption[], runLine: number): void {
    const key = [runLine, finding.rule, ...needs].join()
    const group = this.groups.get(key)
    if (group === undefined) this.groups.set(key, { first: finding, needs, repeats: null })
    else {
      group.repeats ??= { line: finding.line, count: 0 }
      group.repeats.count++
    }
  }

  /** Whether a finding would be left if these doubts were weighed now. */
  survives(doubts: readonly Doubt[]): boolean {
    return [...this.groups.values()].some(
      (group) => !doubts.some((each) => undermines(each, group)),
    )
  }

  /**
   * Withdraws the findings from line `from` on that a doubt undermines. This is the only place where that happens.
   * Returns the doubts that have withdrawn a finding before the first one that stands.
   */
  weigh(doubts: readonly Doubt[], from: number): ReadonlySet<Doubt> {
    const decisive = new Set<Doubt>()
    let isOneStanding = false
    for (const [key, group] of doubts.length === 0 ? [] : this.groups) {
      const against = doubts.filter((each) => group.first.line >= from && undermines(each, group))
      if (against.length === 0) isOneStanding = true
      else this.groups.delete(key)
      if (!isOneStanding) for (const doubt of against) decisive.add(doubt)
    }
    return decisive
  }

  choose(): Pick<Verdict, 'finding' | 'earlier' | 'later'> {
    const groups = [...this.groups.values()]
    const first = groups[0]?.first ?? null
    const finding = groups.find((group) => group.first.assumes.length === 0)?.first ?? first
    const later = new Map<RuleName, Verdict['later'][number]>()
    function countLater(rule: RuleName, line: number, count: number): void {
      const known = later.get(rule) ?? { line, count: 0 }
      later.set(rule, { rule, line: Math.min(line, known.line), count: count + known.count })
    }
    for (const group of groups) {
      const { rule, line } = group.first
      if (line !== first?.line && line !== finding?.line) countLater(rule, line, 1)
      if (group.repeats !== null) countLater(rule, group.repeats.line, group.repeats.count)
    }
    return {
      finding,
      earlier: first === finding ? null : first,
      later: [...later.values()].sort((a, b) => a.line - b.line),
    }
  }
}

function undermines({ undermines: target, from = 0 }: Doubt, { first, needs }: Group): boolean {
  if (first.line < from) return false
  if (typeof target === 'string') return target === 'all' || needs.includes(target)
  // The state rules compare states with everything that the messages show. So a doubt about any rule reaches them too.
  const isAboutState = stateRules.some((rule) => rule === first.rule)
  return isAboutState ? target.length > 0 : target.includes(first.rule)
}
