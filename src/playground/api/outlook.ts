import { whatIsSafe, type Fate } from '../../core/outlook/what-is-safe'
import { whoCanWin } from '../../core/outlook/who-can-win'
import type { World } from '../../core/world/world'

/** The answers to _Who can win?_ and _What is safe?_ as plain data. */
export interface RaftOutlook {
  /** The running servers that would win an election in a new highest term. Cut links don't count. */
  readonly canWin: readonly string[]
  /**
   * Each distinct entry of any log as `{ index, term, fate }`, by index and then by term. `fate` is `safe` if no future
   * can remove it, `canBeLost` if a known run does, and otherwise `unknown`.
   */
  readonly entries: readonly {
    readonly index: number
    readonly term: number
    readonly fate: Fate
  }[]
}

export function outlookOf(world: World): RaftOutlook {
  return {
    canWin: whoCanWin(world).flatMap(({ server, canWin }) => (canWin ? [server] : [])),
    entries: whatIsSafe(world).map(({ index, term, fate }) => ({ index, term, fate })),
  }
}
