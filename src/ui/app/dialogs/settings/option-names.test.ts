import { expect, it } from 'vitest'

import { optionNames } from '../../../../core/explain/option-names'
import { defaultRaftOptions } from '../../../../core/raft/index'
import { parseScenario } from '../../../../runtime/scenario/language/parse'
import { optionsIn } from './option-words'

it.each(optionsIn())('a scenario can set %s by its label in the dialog', (name) => {
  const statement = (key: string) => {
    const parsed = parseScenario(`cluster S1\nopt ${key} = ${defaultRaftOptions[name]}`)
    if (parsed.type === 'bad') throw new Error(parsed.errors[0]?.sentence)
    return parsed.scenario.lines[1]?.statement
  }
  expect(statement(optionNames[name])).toEqual(statement(name))
})
