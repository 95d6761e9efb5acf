import { meantField } from '../../core/lib/cannot-judge'
import { refuse, type Row } from './rows'

type Time = number | bigint

/** Follows the times of a Jepsen history's rows, to see whether the order of the file is that of the run. */
export interface RowOrder {
  /** Takes the next row of a client. Returns its position, from 1. */
  add(row: Row, client: string): number
  /** Null if the order of the file counts. Otherwise the true position of each position. Throws if neither is known. */
  end(notes: string[]): ((position: number) => number) | null
}

/** The first line of each kind that casts doubt on the order. */
interface FirstLines {
  /** The time is before that of the row above. */
  back?: number
  /** The time is before one that came no later than the same client's last row. */
  conflict?: number
  /** The `:index` does not grow. */
  index?: number
  untimed?: number
}

export const timeNames = { time: ['t', 'ts', 'timestamp', 'at', 'time_ns', 'time_ms', 'nanos'] }

/**
 * Jepsen takes the time just before it appends a row, so a row may be a little late, but never by more than the next
 * row of its process. Files of different clients that were joined are ordered by their times.
 */
export function createRowOrder(): RowOrder {
  const times: (Time | null)[] = []
  /** Of each client's last row: its part of the file, and the latest time up to it. */
  const clients = new Map<string, { part: number; latest: Time }>()
  let timeField: string | undefined
  let latest: Time = -Infinity
  let previous: Time = -Infinity
  let previousIndex = -Infinity
  /** A new part begins wherever time goes back. */
  let part = 0
  /** True while each client's rows are all in one part, as in files of different clients that were joined. */
  let isJoined = true
  const first: FirstLines = {}
  return {
    add({ fields, line }, client) {
      timeField ??= timeFieldOf(fields)
      const { index, [timeField]: written = fields.time } = fields
      if (typeof index === 'number' && index >= 0 && index <= previousIndex) first.index ??= line
      if (typeof index === 'number') previousIndex = index
      const time = timeOf(written)
      if (time === null && written != null && timeField === 'time')
        refuse(line, 'This time is neither a number nor a date such as 2024-03-05T10:00:00.123Z.')
      if (time === null) {
        first.untimed ??= line
        return times.push(null)
      }
      if (time < previous) {
        part++
        first.back ??= line
      }
      const last = clients.get(client)
      if (last !== undefined && last.part !== part) isJoined = false
      if (last !== undefined && time < last.latest) first.conflict ??= line
      previous = time
      if (time > latest) latest = time
      clients.set(client, { part, latest })
      return times.push(time)
    },
    end(notes) {
      if (first.back !== undefined && isJoined && first.untimed === undefined) {
        notes.push(
          `Time goes back at line ${first.back}, as in files that were joined. So the operations were ordered by their times, which must come from one clock.`,
        )
        return ranksOf(times as Time[])
      }
      if (first.back !== undefined && (first.conflict !== undefined || isJoined))
        refuse(
          first.conflict ?? first.back,
          'Time goes back here, so the order of the operations is not known. Sort the lines of one run by time. If they are in their true order, remove the times.',
        )
      const doTimesProveOrder = first.untimed === undefined && first.back === undefined
      if (first.index !== undefined && !doTimesProveOrder)
        refuse(
          first.index,
          'The :index does not grow here, so the order of the operations is not known. Sort the lines of one run by :index. If it means something else, remove it.',
        )
      if (first.back !== undefined)
        notes.push(
          `Time goes back a little, first at line ${first.back}. The order of the lines counts.`,
        )
      return null
    },
  }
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

/** A date in nanoseconds from an arbitrary start, because only the order matters. `Date` would round to milliseconds. */
function nanosecondsOf(match: RegExpExecArray): bigint {
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = match
    .slice(1, 7)
    .map(Number)
  const [fraction = '', zoneSign, zoneHours = 0, zoneMinutes = 0] = match.slice(7)
  // Years begin in March here, so that the leap day is their last.
  const years = month < 3 ? year - 1 : year
  const monthsSinceMarch = (month + 9) % 12
  const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400)
  // From March on, every five months have 153 days.
  const daysSinceMarch = Math.floor((153 * monthsSinceMarch + 2) / 5)
  const days = 365 * years + leapDays + daysSinceMarch + day
  const zone = (zoneSign === '-' ? -1 : 1) * (60 * Number(zoneHours) + Number(zoneMinutes))
  const seconds = ((days * 24 + hour) * 60 + minute - zone) * 60 + second
  return BigInt(`${seconds}${fraction.padEnd(9, '0').slice(0, 9)}`)
}
