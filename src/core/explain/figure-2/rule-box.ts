import type { Decision, LogIndex, Micros, Position, RaftMessage, Substep } from '../../raft/index'
import type { MessageOf } from '../messages'
import type { DecisionOf } from '../phrase'

/**
 * The result of a line of Figure 2: its condition was true or false, it was done, or the server did
 * not get to it.
 */
export type LineState = 'true' | 'false' | 'done' | 'notReached'

/** One line of the paper. */
export interface PrintedLine {
  /** Its id, for keys and tests: `AppendEntries 2`. */
  readonly rule: string
  /** The rule in our own words. */
  readonly text: string
  readonly section: string | null
}

/** A line with its result in this event. */
export interface RuleLine extends PrintedLine {
  readonly state: LineState
  /** The condition with the values compared, and what follows; null if they are not known. */
  readonly evaluated: string | null
  /** Whether this line decided the result of the event. */
  readonly decides: boolean
}

/** One box of Figure 2, or a similar one for the thesis, that took part in an event. */
export interface RuleBox {
  readonly title: string
  /** Where it is in the paper or the thesis. */
  readonly source: string
  /** What it was applied to: `AppendEntries from S1`. */
  readonly about: string | null
  readonly lines: readonly RuleLine[]
}

export function printed(rule: string, text: string, section: string | null): PrintedLine {
  return { rule, text, section }
}

export function holds(line: PrintedLine, evaluated: string | null, decides = false): RuleLine {
  return { ...line, state: 'true', evaluated, decides }
}

export function fails(line: PrintedLine, evaluated: string | null, decides = false): RuleLine {
  return { ...line, state: 'false', evaluated, decides }
}

export function done(line: PrintedLine, evaluated: string | null, decides = false): RuleLine {
  return { ...line, state: 'done', evaluated, decides }
}

export function notReached(line: PrintedLine, evaluated: string | null = null): RuleLine {
  return { ...line, state: 'notReached', evaluated, decides: false }
}

/** The lines that the server got to, followed by the rest of the box. */
export function withNotReached(
  reached: readonly RuleLine[],
  all: readonly PrintedLine[],
): readonly RuleLine[] {
  return [...reached, ...all.slice(reached.length).map((line) => notReached(line))]
}

/** A rule that the user has switched off has no effect, whatever its condition. */
export function switchedOff(line: PrintedLine, what: string): RuleLine {
  return notReached(line, `${what}, but this rule is switched off`)
}

export function test(line: PrintedLine, isTrue: boolean, evaluated: string | null): RuleLine {
  return isTrue ? holds(line, evaluated) : fails(line, evaluated)
}

/** `3 < 4 is true`. */
export function compared(a: number, by: '<' | '>' | '≥', b: number): string {
  const isTrue = by === '<' ? a < b : by === '>' ? a > b : a >= b
  return `${a} ${by} ${b} is ${isTrue}`
}

/** A box that is not about one message. */
export function ruleBox(title: string, source: string, lines: readonly RuleLine[]): RuleBox {
  return { title, source, about: null, lines }
}

/** One of the four boxes under Rules for Servers. */
export function rulesFor(
  who: 'All Servers' | 'Followers' | 'Candidates' | 'Leaders',
  lines: readonly RuleLine[],
): RuleBox {
  return ruleBox(who, 'Figure 2, Rules for Servers', lines)
}

/** The boxes that took part. A box without lines did not. */
export function boxes(...all: readonly (RuleBox | null)[]): readonly RuleBox[] {
  return all.filter((box): box is RuleBox => box !== null && box.lines.length > 0)
}

/** The first decision of a type in a transition, or null. */
export function decisionIn<T extends Decision['type']>(
  { decisions }: Pick<Substep, 'decisions'>,
  type: T,
): DecisionOf<T> | null {
  return decisionsIn({ decisions }, type)[0] ?? null
}

export function decisionsIn<T extends Decision['type']>(
  { decisions }: Pick<Substep, 'decisions'>,
  type: T,
): readonly DecisionOf<T>[] {
  return decisions.filter((each): each is DecisionOf<T> => each.type === type)
}

export function messagesIn<T extends RaftMessage['type']>(
  { messages }: Pick<Substep, 'messages'>,
  type: T,
): readonly MessageOf<T>[] {
  return messages.filter((each): each is MessageOf<T> => each.type === type)
}

/** `(9, term 3)`. */
export function place({ index, term }: Position): string {
  return `(${index}, term ${term})`
}

/** World or server time: `243 ms`. */
export function ms(time: Micros | number): string {
  return `${Math.round(time / 100) / 10} ms`
}

/** `index 9`, `index 9 to 12`. */
export function indexes(first: LogIndex | number, last: LogIndex | number): string {
  return first === last ? `index ${first}` : `index ${first} to ${last}`
}

/**
 * The duration of the timer that began in a transition; null if none began. Each is drawn at
 * random.
 */
export function newTimer({ before, after }: Substep): Micros | null {
  const { role, random } = after
  return role.type === 'leader' || random === before.random ? null : role.electionTimeout
}
