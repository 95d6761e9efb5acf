import type { RaftOptions } from '../../src/core/raft/index'
import { maxServers } from '../../src/core/world/bounds'
import { checkName, checkOptions, checkWholeNumber } from './names'
import { maxSeed } from './seeds'

/** How a test's cluster begins. All are optional. */
export interface ClusterOptions {
  /** How many servers it has, from 1 to 9; 5 by default. */
  readonly servers?: number
  /** Runs the servers in the test's process, in [virtual time](#simulated-clusters). False by default. */
  readonly simulated?: boolean
  /**
   * Seeds all random choices. A simulated cluster then has the same run each time, and gets a random seed if you give none. With
   * a seed, real workers begin with time paused, because their runs repeat only while the test goes step by step. Once time runs, they differ.
   */
  readonly seed?: number
  /**
   * Begins with a run or a scenario instead of an empty cluster, and with time paused: a link, or the path of a
   * `.raft`, `.raftrun.json` or `.svg` file from the folder of the test. The same steps then lead to the same states.
   */
  readonly run?: string
  /** World time per real time, from 0.01 to 1; 0 starts with time paused. 1 by default. */
  readonly speed?: number
  /**
   * Options of Raft, as in `window.raft.setOptions`. A test that begins with a `run` has that run's options. Any other cluster has
   * leader stickiness, and unless its `speed` is 0 also pre-vote and check quorum, as in production.
   */
  readonly options?: Partial<{ readonly [Name in keyof RaftOptions]: unknown }>
  /** For very busy machines: waits for a state take up to a minute, and the test may take five. If late messages cause elections, add `speed: 0.2`. */
  readonly patient?: boolean
  /** When the run is written to the test's output folder and attached to the report: as a file, a link, its story and a picture of its history. `on-failure` by default. */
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
