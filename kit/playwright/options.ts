import type { RaftOptions } from '../../src/core/raft/index'
import { maxServers } from '../../src/core/world/bounds'
import { checkName, checkOptions, checkWholeNumber } from './names'
import { maxSeed } from './seeds'

/** How a test's cluster begins. All are optional. */
export interface ClusterOptions {
  /** How many servers the test's cluster has, from 1 to 9; 5 by default. */
  readonly servers?: number
  /**
   * If true, the servers run in the test's Node.js process, with a [simulated clock, network and
   * disks](#simulated-clusters). If false, which is the default, they are _real workers_: each server is a Web
   * Worker in a browser page.
   */
  readonly simulated?: boolean
  /**
   * A whole number, at least 1, that decides all random choices, such as the election timeouts. With the same seed, a
   * simulated cluster has the same run each time. Without this option, the seed is random. With real workers, the
   * same seed gives the same run only as long as time is paused and the test causes each event itself, for example
   * with `cluster.step()`. So if you set a seed, real workers begin with time paused. Once you let time run, the run
   * differs from one repetition of the test to the next.
   */
  readonly seed?: number
  /**
   * Starts the cluster in the state of a saved run or a [scenario](scenarios.md), with time paused. The value is a
   * link to the run, or the path of a file, relative to the folder of the test: a scenario (`.raft`), a run's file
   * (`.raftrun.json`), or a picture that the playground has saved with its run inside (`.svg`). While time stays
   * paused, the same calls of the test lead to the same states each time.
   */
  readonly run?: string
  /**
   * How fast world time passes, from 0.01 (a hundred times slower than real time) to 1 (real time, the default).
   * With 0, the cluster starts with time paused.
   */
  readonly speed?: number
  /**
   * Chooses variants of Raft, such as `{ preVote: false }`. It takes the same names as `cluster.setOptions`. If you
   * set `run`, the Raft options that you leave out have the values that are saved in that run. Without `run`, they
   * have [the defaults of a new cluster](options-and-rules.md#options), with up to three exceptions. The kit turns
   * `sticky` on (a server ignores candidates while it hears from a leader). Unless `speed` is 0, the kit also turns
   * `preVote` and `checkQuorum` on, as is usual in production.
   */
  readonly options?: Partial<{ readonly [Name in keyof RaftOptions]: unknown }>
  /**
   * Set this to true on a very busy machine. The kit then waits up to a minute, instead of 30 seconds, for the
   * cluster to reach a state, and the whole test may take five minutes. If the machine delays heartbeats so much
   * that followers start elections, also set `speed: 0.2`.
   */
  readonly patient?: boolean
  /**
   * For which tests the kit saves the cluster's run: `on-failure` (the default), `always` or `never`. The kit saves
   * up to four files: the run itself, a page with a link that opens the run, a description of the run in sentences,
   * and a picture of the clients' commands and answers. These files are in the test's output folder, and are attached
   * to Playwright's report.
   */
  readonly keepRun?: 'on-failure' | 'always' | 'never'
}

/** Where a further cluster comes from. Without a name, it gets a new one. */
export type Another = Omit<ClusterOptions, 'patient' | 'keepRun'> & { readonly name?: string }

export function checkClusterOptions(options: Another & ClusterOptions): void {
  checkOptions(options, [
    'servers',
    'simulated',
    'seed',
    'run',
    'speed',
    'options',
    'patient',
    'keepRun',
    'name',
  ])
  const { servers = 1, simulated = false, seed = 1, speed = 1, keepRun = 'never' } = options
  checkName('value of keepRun', keepRun, ['on-failure', 'always', 'never'])
  checkWholeNumber('“servers”', servers, 1, maxServers)
  checkWholeNumber('“seed”', seed, 1, maxSeed)
  if (typeof simulated !== 'boolean') throw new Error('“simulated” must be true or false.')
  if (speed !== 0 && !(speed >= 0.01 && speed <= 1))
    throw new Error('“speed” must be 0, or a number from 0.01 to 1.')
}
