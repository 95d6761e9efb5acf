import {
  defaultRaftOptions,
  optionList,
  paperOptions,
  type RaftOptions,
} from '../../../../core/raft/index'
import { defaultScenarioOptions } from '../../../../runtime/scenario/language/options'

/** A value for every option, under a name. It leaves the rules, the network and the load alone. */
export interface Preset {
  readonly name: string
  readonly help: string
  readonly options: RaftOptions
}

/** In a run of an older release, or of a scenario, an option that was added later is missing, which means off. */
const laterOptionsOff = { safeLeases: false, snapshotThresholdBytes: 0 } as const

export const presets: readonly Preset[] = [
  {
    name: 'Default',
    help: 'The elections of Figure 2, with fast backtracking, ReadIndex, flow control, snapshots and a no-op.',
    options: paperOptions,
  },
  {
    name: 'Figure 2',
    help: 'The bare algorithm: naive backtracking, reads through the log, and no flow control, snapshots or no-op.',
    options: { ...laterOptionsOff, ...defaultScenarioOptions.options },
  },
  {
    name: 'Production',
    help: 'The default, with pre-vote, check quorum and leader stickiness, so that a working leader stays.',
    options: defaultRaftOptions,
  },
]

/** The preset that has exactly these options, or null. */
export function presetOf(options: RaftOptions): Preset | null {
  const whole = { ...laterOptionsOff, ...options }
  const matches = (preset: Preset) =>
    optionList.every(([name]) => preset.options[name] === whole[name])
  return presets.find(matches) ?? null
}
