import { micros, type Micros } from '../raft/index'

/** A server's own clock, compared with world time. It may run fast, slow, or with an offset. */
export interface OwnClock {
  /** Since this world time the rate has applied; `own` is what the clock showed at that moment. */
  readonly since: Micros
  readonly own: Micros
  /** 1000 is the normal rate; 250 is a quarter of it. */
  readonly ratePerMille: number
}

/** The time on a server's own clock at a world time. */
export function ownTime(clock: OwnClock, at: Micros): Micros {
  return micros(clock.own + Math.floor(((at - clock.since) * clock.ratePerMille) / 1000))
}

/** The earlier of two moments; null stands for never. */
export function earlier(a: Micros | null, b: Micros | null): Micros | null {
  return a === null || (b !== null && b < a) ? b : a
}

/** The first world time at which a server's own clock shows `own` or later. */
export function worldTime(clock: OwnClock, own: Micros): Micros {
  return micros(clock.since + Math.ceil(((own - clock.own) * 1000) / clock.ratePerMille))
}
