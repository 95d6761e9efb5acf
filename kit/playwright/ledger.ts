import type { Audit } from '../../src/runtime/cluster/cluster'
import type { Recorded } from '../../src/core/world/replay'
import { reasonOf } from '../../src/core/lib/reason-of'
import type { Connection, Scope } from './connection'

/**
 * A cluster from a page load or `newCluster` to the next one. The page forgets its runs after that. A demo, a lesson or a
 * link that the test opens is a session of its own.
 */
export interface Session {
  /** The branch with which it began. */
  readonly first: string
  /** The branch that has the disks, which a reload continues. An act in another branch moves them there. */
  own: string
  /** The name of the stored cluster; null for the run of a demo, a lesson or a link. */
  readonly name: string | null
  /** The session whose databases it started from; null for a new cluster. */
  readonly previous: Session | null
  /** The branches whose servers ran, by id. */
  readonly branches: Map<string, BranchCopy>
}

/** What the kit knows of a branch, outside the page. */
export interface BranchCopy {
  /** The recording as last read, or the reason why there is none. */
  recording: Recorded | string
  /** The number of events that it shares with its parent. */
  readonly base: number
  readonly findings: RunProblem[]
  /** Whether the recorder was asked for its audit at the branch's end. */
  isVerified: boolean
}

export interface RunProblem {
  /** Null for a recording that differs from the servers. */
  readonly invariant: string | null
  readonly sentence: string
  /** The event that broke the invariant. */
  readonly event?: number
}

/** What the page reports about its live branch, whenever that changes. */
interface Report extends Pick<Audit, 'divergence' | 'violations'> {
  readonly first: string
  readonly own: string
  readonly live: string
  readonly base: number
  readonly name: string | null
  readonly isRestored: boolean
}

const unread =
  'the page left a run before the kit could read it. Use cluster.reload(), cluster.newCluster(), page.goto() or page.close().'

/**
 * Everything that happened to a cluster in a test, kept outside the page so that it survives forks, reloads and closed
 * pages. The page pushes its findings at once. Recordings are large, so they are read only when they are needed.
 */
export class Ledger {
  /** The one that was shown last comes last. */
  sessions: readonly Session[] = []
  private connection: Connection | null = null
  /** The session whose recordings were read for the last time, because it was about to end. */
  private sealed: Session | null = null

  /** The address of the playground. */
  readonly site: string

  constructor(site: string) {
    this.site = site
  }

  /** Follows this connection from now on, through all navigations of its page. */
  attach(connection: Connection): Promise<void> {
    this.connection = connection
    return connection.follow(watchInScope, (report) => void this.add(report as Report))
  }

  /**
   * Catches up with the page. `findings` reads only the branches that were left, `recordings` reads all, and `final`
   * does so for a session that is about to end.
   */
  async update(depth: 'findings' | 'recordings' | 'final'): Promise<void> {
    const { connection } = this
    if (connection === null || !(await connection.isRunning())) return this.endSession()
    const report = await connection.evaluate(watchInScope, null)
    const { divergence, violations } = await connection.evaluate(async ({ raft }) => {
      const audit = await raft.verify()
      await raft.debug.caughtUp()
      return audit
    }, null)
    const session = this.add({ ...report, divergence, violations })
    for (const [id, branch] of session.branches) {
      branch.isVerified = id === report.live
      if (depth !== 'findings' || id !== report.live)
        branch.recording = await readRecording(connection, id)
    }
    this.sealed = depth === 'final' ? session : null
  }

  private add({ first, own, live, base, name, isRestored, ...audit }: Report): Session {
    const session = this.sessions.find((each) => each.first === first) ?? {
      first,
      own,
      name,
      previous: this.sessions.findLast((each) => isRestored && each.name === name) ?? null,
      branches: new Map(name === null ? [] : [[first, newBranch(0)]]),
    }
    if (session !== this.sessions.at(-1)) {
      this.endSession()
      this.sealed = null
      this.sessions = [...this.sessions.filter((each) => each !== session), session]
    }
    session.own = own
    // The first branch of a demo, a lesson or a link has no servers.
    if (name === null && live === first) return session
    const branch = session.branches.get(live) ?? newBranch(base)
    session.branches.set(live, branch)
    addFindings(branch, audit)
    return session
  }

  /** If the last session ended without warning, earlier copies of its recordings lack their ends. */
  private endSession(): void {
    const last = this.sessions.at(-1)
    if (last === undefined || last === this.sealed) return
    for (const branch of last.branches.values()) branch.recording = unread
  }
}

function newBranch(base: number): BranchCopy {
  return { recording: unread, base, findings: [], isVerified: false }
}

/** Adds each invariant, and the divergence, once. */
export function addFindings(
  { findings }: BranchCopy,
  { divergence, violations }: Pick<Audit, 'divergence' | 'violations'>,
): void {
  const add = (found: RunProblem) => {
    if (!findings.some(({ invariant }) => invariant === found.invariant)) findings.push(found)
  }
  if (divergence !== null)
    add({ invariant: null, sentence: `The recording differs from the servers: ${divergence}` })
  for (const { invariant, detail, event } of violations)
    add({ invariant, sentence: `${invariant} is broken: ${detail}`, event })
}

async function readRecording(connection: Connection, branch: string): Promise<Recorded | string> {
  try {
    // Playwright transfers text many times as fast as objects.
    const { text, ...rest } = await connection.evaluate(async ({ raft }, id) => {
      const { header, records, stood } = await raft.debug.recording(Infinity, id)
      return { header, stood, text: JSON.stringify(records) }
    }, branch)
    return { ...rest, records: JSON.parse(text) }
  } catch (error) {
    return `a recording could not be read. ${reasonOf(error)}`
  }
}

/** Starts the reports, once for each scope, and resolves with the latest when the kit has it. */
async function watchInScope(scope: Scope & { raftKitLatest?: Promise<Report> }): Promise<Report> {
  if (scope.raftKitLatest !== undefined) return scope.raftKitLatest
  const { debug } = scope.raft
  const cluster = new URL(scope.location.href).searchParams.get('cluster') ?? 'main'
  const isStored = scope.raft.state().storage !== 'memory'
  /** The first branch of the sandbox. Any later session of it is a new cluster. */
  let restored: string | undefined
  let audit: Audit | null = null
  let sent = ''
  debug.subscribe((event) => {
    if (event.type === 'audit') ({ audit } = event)
    if (event.type === 'world' && event.isNewRun) audit = null
  })
  debug.watch(({ own, live, branches }) => {
    const base = branches.find(({ id }) => id === live)?.base ?? 0
    const { divergence = null, violations = [] } = audit ?? {}
    const first = branches[0]?.id ?? own
    const name = branches[0]?.origin === 'blank' ? null : cluster
    if (name !== null) restored ??= first
    const isRestored = isStored && first === restored
    const report = { first, own, live, base, name, isRestored, divergence, violations }
    const text = JSON.stringify(report)
    if (text !== sent) scope.raftKitLatest = scope.raftKitReport(report).then(() => report)
    sent = text
  })
  return watchInScope(scope)
}
