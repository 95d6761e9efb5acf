import { expect, it } from 'vitest'

import { allRules, defaultRaftOptions } from '../../raft/index'
import { scenarioOptionsOf, settingsBetween } from './from-run-options'

it.each([true, false])('writes a change of safeLeases to %s', (value) => {
  const optionsWith = (safeLeases: boolean) =>
    scenarioOptionsOf({
      options: { ...defaultRaftOptions, safeLeases },
      rules: allRules,
      disk: 'auto',
    })
  expect(settingsBetween(optionsWith(!value), optionsWith(value))).toEqual([
    { key: 'safeLeases', value },
  ])
})
