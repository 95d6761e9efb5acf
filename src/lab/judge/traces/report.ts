import { lessonLink } from '../../../route'
import { printable } from '../../../core/lib/printable'
import { isAboutRecorder, qualify } from '../../../core/lib/assumptions'
import { label } from './rules/citations'
import { headlineOfRule, rules } from './rule-table'
import type { Finding, Verdict } from './verdict'

/** A verdict in words, for a terminal. */
export function verdictLines(verdict: Verdict): string[] {
  const { finding, remarks } = verdict
  const paragraphs = [
    finding === null ? [] : findingLines(finding),
    passLines(verdict),
    otherFindingLines(verdict),
    problemLines(verdict),
    section(
      'Remarks:',
      remarks.map(({ text }) => text),
    ),
    coverageLines(verdict),
  ]
  return paragraphs
    .filter((lines) => lines.length > 0)
    .flatMap((lines, at) => (at === 0 ? lines : ['', ...lines]))
}

/** What was read and skipped, which rules could not be applied, and what a pass could not see. */
export function coverageLines({
  result,
  read,
  skipped,
  notApplied,
  notChecked,
}: Verdict): string[] {
  const facts = [
    counted(read.lines, 'line'),
    ...(read.runs > 1 ? [counted(read.runs, 'run')] : []),
    counted(read.messages, 'Raft message'),
    ...(read.messages > 0
      ? [counted(read.servers, 'server'), `${counted(read.leaders, 'term')} with a leader`]
      : []),
    ...(read.applies > 0 ? [counted(read.applies, 'apply line')] : []),
    ...(read.committed === null ? [] : [`commits up to index ${read.committed}`]),
  ]
  const skips = Object.entries(skipped).map(
    ([what, count]) => `${what} (${count.toLocaleString('en')})`,
  )
  const unused = result === 'cannot be judged' ? [] : notApplied
  return [
    `Read: ${facts.join(', ')}.`,
    ...(skips.length > 0 ? [`Skipped: ${skips.join(', ')}.`] : []),
    ...unused.map((each) => `Not applied (${each.reason}): ${each.rules.join(', ')}.`),
    ...(notChecked.length > 0 ? [`Not checked: ${notChecked.join('; ')}.`] : []),
  ]
}

/** A verdict for programs. `proof` has line numbers, and `evidence` the same with a sentence each. */
export function verdictJson({ result, finding, ...rest }: Verdict): object {
  if (finding === null) return { result, rule: null, line: null, proof: [], assumes: [], ...rest }
  const proof = finding.proof.map(({ line }) => line)
  const { needs: _, ...rule } = rules[finding.rule]
  return { result, ...finding, proof, evidence: finding.proof, ...rule, ...rest }
}

/** The headline of a pass in which a server refuses an entry that it had. */
export const passIfCompacted = (node: string): string =>
  `Nothing forbidden only if ${printable(label(node))} has compacted its log`

/** What a finding assumes, and how to settle that. Empty for a full proof. */
export function assumptionAdvice({ assumes, node }: Finding): string[] {
  const server = printable(label(node))
  const advice: string[] = []
  if (assumes.some(isAboutRecorder))
    advice.push(
      'The cited lines do not prove this alone. If your recorder writes every event, at once and in order, say so with "complete": true in the start line.',
    )
  if (assumes.includes('fixed-voters'))
    advice.push(
      'This counts every server as a voter. If some are learners, or are added or removed, write "membersChange": true in the start line. If not, write "membersChange": false.',
    )
  if (assumes.includes('disks-survive'))
    advice.push(
      `This assumes that ${server} restarted with its disk. A server that has lost its disk must join under a new name. If no disk is ever lost, add "disks-survive" to "vouches" in the start line.`,
    )
  if (assumes.includes('never-busy'))
    advice.push(
      `This assumes that ${server} refuses only if its log does not match. If it also refuses when it is busy, let the reply say so, and name that field under "busy" in a mapping. If not, write "busy": null there.`,
    )
  if (assumes.includes('applies-as-logged'))
    advice.push(
      'This assumes that an apply line has the index and the command exactly as its entry has them. If so, add "applies-as-logged" to "vouches" in the start line. If not, write them that way, or leave the command out.',
    )
  return advice
}

function passLines({ result, lostEntry }: Verdict): string[] {
  if (result !== 'nothing forbidden') return []
  if (lostEntry !== null)
    return [
      `${passIfCompacted(lostEntry.node)}: at line ${lostEntry.line}, ${lostEntry.text}, and the trace shows no snapshot.`,
    ]
  return [
    'Nothing forbidden in this trace. Other runs may differ, and traffic does not show every mistake.',
  ]
}

function findingLines(finding: Finding): string[] {
  const { rule, line, text, proof, assumes } = finding
  const headline = qualify(headlineOfRule(rule), finding)
  const isProven = assumes.length === 0
  const { statement, section: source, cause, lesson } = rules[rule]
  const cited = proof.map(
    (each) => `line ${String(each.line).padStart(String(line).length)}: ${each.text}.`,
  )
  return [
    isProven ? `${headline} at line ${line}: ${text}.` : `${headline}: at line ${line}, ${text}.`,
    '',
    `Rule ${rule} (${source}): ${statement}`,
    ...section(isProven ? 'Proof:' : 'Evidence:', cited),
    ...assumptionAdvice(finding),
    `Usual cause: ${cause}`,
    `Lesson: ${lessonLink(lesson)} in the playground`,
  ]
}

function otherFindingLines({ earlier, later }: Verdict): string[] {
  const each = later.map(({ rule, line, count }) =>
    count === 1 ? `${rule} at line ${line}` : `${rule} ${counted(count, 'time')} from line ${line}`,
  )
  const lines: string[] = []
  if (earlier !== null)
    lines.push(
      `${qualify('An earlier finding', earlier)}: at line ${earlier.line}, ${earlier.text}.`,
    )
  if (each.length > 0)
    lines.push(`Later findings, which may follow from the first: ${each.join(', ')}.`)
  return lines
}

function problemLines({ finding, problems, draftMapping }: Verdict): string[] {
  const [cause, ...others] = problems
  if (cause === undefined) return []
  return [
    ...(finding === null
      ? [`This trace cannot be judged: ${cause}`, ...section('Also:', others)]
      : section('Not all of the trace could be judged:', problems)),
    ...section(
      'Complete this mapping, save it in a file, and add --mapping FILE:',
      draftMapping === null ? [] : [printable(JSON.stringify(draftMapping), 4000)],
    ),
  ]
}

const section = (title: string, items: readonly string[]): string[] =>
  items.length === 0 ? [] : [title, ...items.map((item) => `  ${item}`)]

const counted = (count: number, noun: string): string =>
  `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`
