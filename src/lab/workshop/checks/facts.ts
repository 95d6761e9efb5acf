import { listed } from '../../../core/explain/words'
import { firstStageWith, type Stage } from '../protocol'
import { blankState, type Entry } from '../server/learner-values'
import type { Envelope, Step } from '../server/step'
import type { Finding } from './finding'

export type Log = readonly Entry[]

/** What one server has really done. Most maps are keyed by term. */
export class ServerFacts {
  /** Its vote, once it has told the candidate, has asked for votes itself, or leads. */
  readonly votes = new Map<number, { readonly candidate: string; readonly step: Step }>()
  /** Each candidate that it has had in votedFor, whatever messages carry its votes. */
  readonly backed = new Map<number, Set<string>>()
  /** Its log when it first asked for votes. */
  readonly candidacies = new Map<number, Log>()
  /** The last `log` that it had in the term. It has all that the term's leader has got onto this server. */
  readonly logs = new Map<number, Log>()
  /** The highest index that the leader's requests, or its own replies, have named. */
  readonly matched = new Map<number, number>()
  /** By index: the last step that put an entry there. */
  readonly storedIn = new Map<number, Step>()
  /** The highest index that it has said yes to before the current step. */
  acknowledged = 0
  /** The log that would survive a crash. */
  log: Log = blankState.log
  /** Null until it applies an entry after its last start. */
  lastApplied: number | null = null
  hasRestarted = false
  /** It saves more than Figure 2 asks for. */
  savesOwnFields = false
}

/** What is true in a run, from the servers' variables and disks. It holds for any protocol between them. */
export class Facts {
  readonly ids: readonly string[]
  readonly majority: number
  /** False in the stage without commands, where the fields about logs have no meaning yet. */
  readonly hasLogs: boolean
  /** By term: its leader, with the last log that it had as that, and the highest index that it has sent. */
  readonly leaders = new Map<number, { readonly id: string; log: Log; sentUpTo: number }>()
  /** Messages that look wrong, but may mean something else. One is a mistake once its receiver has relied on it. */
  readonly doubts = new Map<Envelope, Finding>()
  /** The entries that some server has rightly taken as committed. */
  committed: Log = blankState.log
  /** The highest term in which `committed` has grown. */
  commitTerm = 0
  hasOwnTypes = false
  private readonly servers = new Map<string, ServerFacts>()

  constructor(ids: readonly string[], stage: Stage) {
    this.ids = ids
    this.majority = Math.floor(ids.length / 2) + 1
    this.hasLogs = stage >= firstStageWith.commands
  }

  of(id: string): ServerFacts {
    let server = this.servers.get(id)
    if (server === undefined) this.servers.set(id, (server = new ServerFacts()))
    return server
  }

  /** The servers that have stored this entry of a log while they were in a term. */
  holders(log: Log, index: number, term: number): readonly string[] {
    if (index >= log.length) return []
    return this.ids.filter((id) => this.of(id).logs.get(term)?.[index]?.term === log[index]?.term)
  }

  /** Whether an entry of a server in this term is committed (§5.4.2). If so, `committed` has it from now on. */
  confirmCommit(log: Log, index: number, term: number): boolean {
    const entry = log[index]
    if (entry === undefined) return false
    if (index < this.committed.length) return this.committed[index]?.term === entry.term
    const ofTerm = log.findIndex((each, at) => at >= index && each.term === term)
    const isCommitted =
      (ofTerm > 0 && this.holders(log, ofTerm, term).length >= this.majority) ||
      this.ids.every((id) => this.of(id).log[index]?.term === entry.term)
    if (!isCommitted) return false
    this.committed = log.slice(0, index + 1)
    this.commitTerm = Math.max(this.commitTerm, term)
    return true
  }

  /** Returns the finding about a message, unless a field of the learner's own could excuse it. Then it becomes a doubt. */
  unlessExcused(envelope: Envelope, finding: Finding): Finding | null {
    const unread = unreadFields(envelope)
    if (unread.length === 0) return finding
    const fields = `${unread.length === 1 ? 'field' : 'fields'} ${listed(unread)}`
    const text = `${finding.text}. ${envelope.to} goes on to rely on that message. If your ${fields} should prevent that, the mistake is where it is handled`
    this.doubts.set(envelope, { ...finding, text })
    return null
  }
}

/** The learner's own fields in a message, and in the request that it answers. */
function unreadFields({ unread, request }: Envelope): readonly string[] {
  if (request === null || request.unread.length === 0) return unread
  return [...new Set([...unread, ...request.unread])]
}
