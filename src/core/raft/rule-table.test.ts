import { describe, expect, it } from 'vitest'

import { ruleGroups, ruleWords, ruleNames } from './rule-table'
import { allRules } from './rules'

describe('the rules in words', () => {
  it('are all there, each in a group, with its section and what it protects', () => {
    expect(ruleNames.toSorted()).toEqual(Object.keys(allRules).toSorted())
    for (const name of ruleNames) {
      const { group, text, section, protects } = ruleWords[name]
      expect(ruleGroups).toContain(group)
      expect(text).toMatch(/^\S.*[^.]$/)
      expect(section).toMatch(/§|Figure/)
      expect(protects).not.toBe('')
    }
  })

  it('say each thing once', () => {
    const text = ruleNames.map((name) => ruleWords[name].text)
    expect(new Set(text).size).toBe(text.length)
  })
})
