import { lastIndex } from '../../core/raft/index'
import type { DiskFault } from '../../core/server/disk-fault'
import type { Request } from '../../core/world/request'
import type { ServerSlot } from '../../core/world/world'
import type { Debugger } from '../../playground/debug/debugger'
import { followNewBranch } from '../../playground/store/new-branch'
import { isPausedRequest } from '../../runtime/cluster/paused'
import type { Action } from './action'
import type { ActiveFault } from '../../core/explain/active-faults'

/** A single fault, because the user causes one at a time. */
export type DiskFaultKind = Exclude<DiskFault['type'], 'several'>

/** A server, and what the user has chosen for its disk. */
export interface DiskSubject {
  readonly slot: ServerSlot
  readonly kind: DiskFaultKind
  /** How many entries the fault `loseEntries` loses. */
  readonly lost: number
  readonly delayMs: number
  readonly isFull: boolean
}

/** Each fault with its name and its effect on Raft. */
export const diskFaultKinds: readonly (readonly [DiskFaultKind, string, string])[] = [
  ['loseEntries', 'lose the last entries', 'Committed entries may be lost.'],
  ['loseVote', 'lose the vote', 'It may vote twice in one term.'],
  [
    'tearLast',
    'tear the last record',
    'An unfinished write is ignored. A finished one counts as damage.',
  ],
  ['flipBit', 'flip a bit', 'A checksum fails, so the server should refuse to start.'],
  ['erase', 'erase everything', 'It restarts with an empty disk and has forgotten its vote.'],
]

const maxDelayMs = 60_000

/** What the user can do to a server's disk. The search has only the first, once for each kind of fault. */
export const diskActions = {
  crashWithFault: {
    label: 'Crash with this fault',
    searchLabel: ({ slot, kind }) =>
      `Disk fault at ${slot.id}: ${diskFaultKinds.find(([type]) => type === kind)?.[1]}`,
    whyNot: whyNotRunning,
    requests: (subject) => [{ type: 'crash', server: subject.slot.id, fault: faultOf(subject) }],
  },
  setDelay: {
    label: 'Slow',
    requests: ({ slot, delayMs, isFull }) => [
      {
        type: 'disk',
        server: slot.id,
        delayMs: Math.min(maxDelayMs, Math.max(0, delayMs)),
        isFull,
      },
    ],
  },
  fillOrFree: {
    label: 'Full: it takes no more writes, and the server stops at the next one',
    whyNot: whyNotRunning,
    requests: ({ slot, delayMs, isFull }) => [
      { type: 'disk', server: slot.id, delayMs, isFull: !isFull },
    ],
  },
} satisfies Readonly<Record<string, Action<DiskSubject>>>

export interface FaultSubject {
  readonly fault: ActiveFault
  readonly isRunning: boolean
}

/** What the user can do to an active fault. */
export const faultActions = {
  end: {
    label: ({ fault }) => fault.label,
    searchLabel: ({ fault }) => `${fault.label}: ${fault.verb.toLowerCase()}`,
    hint: ({ fault }) => fault.verb,
    run: (page, { fault: { requests }, isRunning }) =>
      Promise.all([endFault(page.cluster, requests, isRunning), followNewBranch(page, requests)]),
  },
} satisfies Readonly<Record<string, Action<FaultSubject>>>

/** Sends the requests that end a fault, in turn. If they need paused time, it is paused for just that long. */
export async function endFault(
  cluster: Debugger,
  requests: readonly Request[],
  isRunning: boolean,
): Promise<void> {
  const pauses = isRunning && cluster.state().moment === null && requests.some(isPausedRequest)
  if (pauses) await cluster.request({ type: 'pause' })
  try {
    for (const request of requests) await cluster.request(request)
  } finally {
    if (pauses) await cluster.request({ type: 'play' })
  }
}

function whyNotRunning({ slot }: DiskSubject): string | null {
  return slot.server === null ? `${slot.id} is down.` : null
}

/** The flipped bit is in the middle of the newest record. */
function faultOf({ kind, lost, slot: { disk } }: DiskSubject): DiskFault {
  switch (kind) {
    case 'loseEntries':
      return { type: kind, count: Math.min(lost, lastIndex(disk.log) - disk.log.baseIndex) }
    case 'flipBit':
      return { type: kind, record: 0, bit: 100 }
    case 'loseVote':
    case 'tearLast':
    case 'erase':
      return { type: kind }
  }
}
