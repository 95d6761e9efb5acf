import { micros } from '../../src/core/raft/index'
import type { RaftPage } from './raft-page'

/** Changes the cluster's members, and waits for the result. */
export class Members {
  private readonly raft: RaftPage

  constructor(raft: RaftPage) {
    this.raft = raft
  }

  /** Waits until the leader's configuration is committed, has these voters and is no longer joint. */
  async untilVoters(voters: readonly string[]): Promise<void> {
    await this.raft.until(({ servers }, wanted) => {
      const newest = Math.max(...servers.map(({ term }) => term))
      const leader = servers.find(({ role, term }) => role === 'leader' && term === newest)
      const found = leader?.configuration ?? null
      if (found === null || !found.isCommitted || found.outgoing.length > 0) return false
      return found.voters.join() === wanted
    }, voters.toSorted().join())
  }

  /** Adds a server, which becomes a voter once it has caught up. */
  async addServer(): Promise<void> {
    await this.raft.page.evaluate(() => window.raft.addServer())
  }

  /**
   * Keeps a leader in office that loses its majority, as in the paper: with check-quorum it would step down. The
   * timeouts are so long that no restarted server campaigns before it hears from the leader, even if the machine
   * is busy.
   * Also opens the client's session, so that its later commands reach that leader's log.
   */
  async keepMinorityLeader(): Promise<void> {
    await this.raft.setOptions({
      checkQuorum: false,
      electionTimeoutMin: micros(10e6),
      electionTimeoutMax: micros(20e6),
    })
    await this.raft.put('session', 'open')
  }
}
