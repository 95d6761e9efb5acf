import { meantField } from '../../core/lib/cannot-judge'
import type { History } from '../history'
import { checkLinearizability } from '../linearizability'
import { isIllegalInAnyOrder, JoinedFiles } from './joined-files'
import { indexOf, nameOf, refuse, type Row } from './rows'

type Time = number | bigint
type Reordering = (position: number) => number

/** The first line of each kind that casts doubt on the order. */
interface FirstLines {
  /** The time is before that of the row above. */
  back?: number
  /** The time is before one that came no later than the same client's last row. */
  conflict?: number
  /** The time is before that of the same client's last row, which only a step of the clock explains. */
  clockStep?: number
  /** A call has the time of another client's answer above it. */
  tie?: number
  /** The `:index` does not grow. */
  index?: number
  untimed?: number
  unnumbered?: number
}

export const timeNames = { time: ['t', 'ts', 'timestamp', 'at', 'time_ns', 'time_ms', 'nanos'] }

/**
 * Finds the order of a Jepsen history's rows. In a log, and where `:index` grows, it is that of the lines, because a
 * clock can step back. Otherwise files of different clients that were joined are ordered by their times. Jepsen takes
 * the time just before it appends a row, so a row may be a little late, but never by more than the next row of its process.
 */
export class RowOrder {
  private readonly times: Time[] = []
  private readonly indexes: number[] = []
  /** Of each client's last row: its part of the file, its time, and the latest time up to it. */
  private readonly clients = new Map<string, { part: number; time: Time; latest: Time }>()
  private readonly first: FirstLines = {}
  private readonly files = new JoinedFiles()
  private rows = 0
  private isLog = false
  private timeField: string | undefined
  private latest: Time = -Infinity
  private lastAnswer: { client: string; time: Time } | undefined
  /** A new part begins wherever time goes back. */
  private part = 0
  /** True while each client's rows are all in one part, as in files of different clients that were joined. */
  private areClientsApart = true
  private isSorted = false
  /** True while each answer directly follows its call, and has the latest time so far. */
  private mayBeWrittenOnReturn = true
  private lastClient: string | undefined

  /** The name of the field from which times were read. */
  get readTimeField(): string {
    return this.times.length > 0 && this.timeField !== undefined ? this.timeField : 'time'
  }

  /** Takes the next row of a client. Returns its position, from 1. */
  add(row: Row, client: string): number {
    const { fields, line } = row
    this.isLog = row.isLogged === true
    this.files.add(row, client)
    const index = indexOf(row)
    if (index === null) this.first.unnumbered ??= line
    else {
      if (index <= (this.indexes.at(-1) ?? -1)) this.first.index ??= line
      this.indexes.push(index)
    }
    this.timeField ??= timeFieldOf(fields)
    const { [this.timeField]: written = fields.time } = fields
    const time = timeOf(written)
    if (time === null && written != null && this.timeField === 'time')
      refuse(line, 'This time is neither a number nor a date such as 2024-03-05T10:00:00.123Z.')
    if (time === null) this.first.untimed ??= line
    else this.addTime(row, client, time)
    return ++this.rows
  }

  private addTime({ fields, line }: Row, client: string, time: Time): void {
    const { first, lastAnswer } = this
    if (time < (this.times.at(-1) ?? time)) {
      this.part++
      first.back ??= line
    }
    const last = this.clients.get(client)
    if (last !== undefined && last.part !== this.part) this.areClientsApart = false
    if (last !== undefined && time < last.latest) first.conflict ??= line
    if (last !== undefined && time < last.time) first.clockStep ??= line
    const type = nameOf(fields.type)
    if (type === 'invoke' && time === lastAnswer?.time && client !== lastAnswer.client)
      first.tie ??= line
    if (type !== 'invoke' && client !== this.lastClient) this.mayBeWrittenOnReturn = false
    if (type !== 'invoke' && time < this.latest) this.mayBeWrittenOnReturn = false
    this.lastClient = client
    if (type === 'ok') this.lastAnswer = { client, time }
    if (time > this.latest) this.latest = time
    this.clients.set(client, { part: this.part, time, latest: this.latest })
    this.times.push(time)
  }

  /** Null if the order of the file counts. Otherwise the true position of each position. Throws if neither is known. */
  end(notes: string[]): Reordering | null {
    const { back, conflict, index, untimed } = this.first
    if (this.isLog || this.doesIndexGrow()) {
      if (back !== undefined)
        notes.push(`Time goes back, first at line ${back}. The order of the lines counts.`)
      return null
    }
    if (back !== undefined && this.areClientsApart && untimed === undefined) {
      notes.push(
        `Time goes back at line ${back}, as in files that were joined. So the operations were ordered by their times, which must come from one clock.`,
      )
      if (new Set(this.times).size < this.rows)
        notes.push(
          'Calls with equal times count as overlapping, even those of one process. Finer times may show a wrong answer.',
        )
      this.isSorted = true
      return ranksOf(this.times)
    }
    if (back !== undefined && (conflict !== undefined || this.areClientsApart))
      refuse(
        conflict ?? back,
        'Time goes back here, so the order of the operations is not known. If the lines are in their true order, number them with :index or remove the times. If not, sort the lines of one run by time.',
      )
    if (index !== undefined && (untimed !== undefined || back !== undefined))
      refuse(
        index,
        'The :index does not grow here, so the order of the operations is not known. Sort the lines of one run by :index. If it means something else, remove it.',
      )
    if (back !== undefined)
      notes.push(`Time goes back a little, first at line ${back}. The order of the lines counts.`)
    return null
  }

  /**
   * Takes the history in the order that `end` gave, and adds what it assumes. Throws if the file suggests another
   * order as well, and the verdict depends on the choice.
   */
  confirm(history: History): History {
    this.checkIndexAgainstTime(history)
    this.checkLateRows(history)
    if (this.isConfirmed()) return { ...history, assumes: [] }
    if (this.isSorted) this.checkClockStep(history)
    else this.checkJoinedFiles(history)
    const notes = [...this.warnOfJoinedFiles(history), ...(history.notes ?? [])]
    return { ...history, notes, assumes: ['lines-in-order'] }
  }

  /** Two logs that were joined with the later one first look like one step of the clock, where the lines count. */
  private warnOfJoinedFiles(history: History): string[] {
    const { back, untimed } = this.first
    const mayBeJoined = !this.isSorted && untimed === undefined && this.areClientsApart
    if (!mayBeJoined || !this.isOneStep() || !changesVerdict(history, ranksOf(this.times)))
      return []
    return [
      `This assumes that the clock stepped back at line ${back}. If two files were joined there, sort the lines by time, which gives another verdict.`,
    ]
  }

  private doesIndexGrow(): boolean {
    return this.first.index === undefined && this.first.unnumbered === undefined
  }

  private isConfirmed(): boolean {
    const { back, clockStep, untimed, tie } = this.first
    if (this.isSorted) return new Set(this.indexes).size === this.rows
    // Files may have been numbered after they were joined.
    if (this.files.doesTimeGoBack && this.files.secondFile() !== undefined) return false
    if (this.doesIndexGrow()) return back === undefined || clockStep !== undefined
    return back === undefined && untimed === undefined && (this.isLog || tie === undefined)
  }

  private checkIndexAgainstTime(history: History): void {
    const { index, unnumbered } = this.first
    // An index that repeats counts something else, such as the rows of one client.
    if (index === undefined || unnumbered !== undefined || new Set(this.indexes).size < this.rows)
      return
    if (this.changesVerdictBy(history, this.indexes))
      refuse(
        index,
        'The :index and the times give different orders, and the verdict depends on which is right. Sort the lines by :index, or remove it.',
      )
  }

  /** A clock hardly steps back again and again without any client seeing it. Rows that were buffered look like that. */
  private checkLateRows(history: History): void {
    const { back, clockStep, conflict, untimed } = this.first
    if (back === undefined || clockStep !== undefined || untimed !== undefined) return
    if (this.isSorted) return
    const mayBeBuffered = conflict !== undefined && this.part > 1 && !this.areClientsApart
    if (
      (mayBeBuffered || (this.mayBeWrittenOnReturn && !this.isLog)) &&
      changesVerdict(history, ranksOf(this.times))
    )
      refuse(
        back,
        'From here on, rows seem to be written late, and their times give another verdict than their lines. If the times are true, sort the lines by time, without :index. If the clock stepped back, remove the times.',
      )
  }

  /** Joined files look like a clock that steps back once, unless they go through the same time. */
  private isOneStep(): boolean {
    return this.part === 1 && (this.times.at(-1) ?? 0) < (this.times[0] ?? 0)
  }

  /** A wrong answer is told with its assumption about the order. A pass has none, so it must hold in both orders. */
  private checkClockStep(history: History): void {
    if (!this.isOneStep() || checkLinearizability(history).type !== 'linearizable') return
    if (this.changesVerdictBy(history, [...this.times.keys()]))
      refuse(
        this.first.back ?? 1,
        'Time goes back here, and the verdict depends on why. If the clock stepped back, number the lines with :index. If files were joined, sort the lines by time.',
      )
  }

  /** Whether ordering the rows by these numbers gives another verdict. */
  private changesVerdictBy(history: History, indexes: readonly number[]): boolean {
    const positionOf: Reordering = this.isSorted ? ranksOf(this.times) : (position) => position
    // Rows with equal times share a position, which then stands for a range of indexes.
    const [lowest, highest] = [new Map<number, number>(), new Map<number, number>()]
    for (const [i, each] of indexes.entries()) {
      const at = positionOf(i + 1)
      lowest.set(at, Math.min(each, lowest.get(at) ?? each))
      highest.set(at, Math.max(each, highest.get(at) ?? each))
    }
    return changesVerdict(
      history,
      (at) => lowest.get(at) ?? 0,
      (at) => highest.get(at) ?? 0,
    )
  }

  private checkJoinedFiles(history: History): void {
    const line = this.files.secondFile()
    const { times, first } = this
    if (first.back !== undefined && first.untimed === undefined) {
      if (this.areClientsApart && !this.isOneStep() && changesVerdict(history, ranksOf(times)))
        refuse(
          first.back,
          'Time goes back and other processes follow, as in files that were joined, and their times give another verdict. If the clock stepped back here, remove the times. If not, sort the lines by time, without :index.',
        )
      return
    }
    const hasTimes = first.untimed === undefined && this.latest !== times[0]
    if (line === undefined || this.isLog || hasTimes) return
    if (checkLinearizability(history).type === 'illegal' && !isIllegalInAnyOrder(history))
      refuse(
        line,
        'The lines come one process after the other, as in files that were joined, so their order is not known. Give each row a field "time" from one clock. If the lines are in their true order, number them in a field "index".',
      )
  }
}

/** False also if the other order is impossible, because it has an answer before its call. */
function changesVerdict(history: History, ofCall: Reordering, ofAnswer = ofCall): boolean {
  const operations = history.operations.map((each) => ({
    ...each,
    invokedAt: ofCall(each.invokedAt),
    response: each.response && { ...each.response, at: ofAnswer(each.response.at) },
  }))
  if (operations.some(({ invokedAt, response }) => response !== null && response.at < invokedAt))
    return false
  return (
    checkLinearizability({ ...history, operations }).type !== checkLinearizability(history).type
  )
}

function timeFieldOf(fields: Row['fields']): string {
  if ('time' in fields) return 'time'
  return Object.keys(fields).find((name) => meantField(name, timeNames) !== null) ?? 'time'
}

/** Equal times get equal ranks, so their operations overlap. */
function ranksOf(times: readonly Time[]): (position: number) => number {
  const ranks = new Uint32Array(times.length)
  const timeAt = (i: number | undefined): Time => times[i ?? -1] ?? -Infinity
  // Times may be numbers and bigints, which can be compared but not subtracted.
  const sorted = Array.from(times.keys()).sort(
    (a, b) => Number(timeAt(a) > timeAt(b)) - Number(timeAt(a) < timeAt(b)),
  )
  let rank = 0
  for (const [n, i] of sorted.entries()) {
    if (timeAt(i) > timeAt(sorted[n - 1])) rank++
    ranks[i] = rank
  }
  return (position) => ranks[position - 1] ?? 0
}

const isoDate =
  /^(\d{4})-(\d\d)-(\d\d)[ T](\d\d):(\d\d):(\d\d)(?:[.,](\d+))?\s?(?:Z|([-+])(\d\d):?(\d\d))?$/

function timeOf(written: unknown): Time | null {
  if (typeof written === 'number' || typeof written === 'bigint') return written
  if (typeof written !== 'string') return null
  if (/^-?\d+$/.test(written)) return BigInt(written)
  if (/^-?\d+\.\d+$/.test(written)) return Number(written)
  const match = isoDate.exec(written)
  return match === null ? null : nanosecondsOf(match)
}

/** A date in nanoseconds. `Date.parse` would round to milliseconds. */
function nanosecondsOf(match: RegExpExecArray): bigint {
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = match
    .slice(1, 7)
    .map(Number)
  const [fraction = '', zoneSign, zoneHours = 0, zoneMinutes = 0] = match.slice(7)
  const zone = (zoneSign === '-' ? -1 : 1) * (60 * Number(zoneHours) + Number(zoneMinutes))
  const seconds = Date.UTC(year, month - 1, day, hour, minute - zone, second) / 1000
  return BigInt(seconds) * 1_000_000_000n + BigInt(fraction.padEnd(9, '0').slice(0, 9))
}
