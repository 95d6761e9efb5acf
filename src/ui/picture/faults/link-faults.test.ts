import { expect, it } from 'vitest'

import { defaultLinkRule, defaultLinks, type LinkRules } from '../../../core/server/links'
import { s1, s2 } from '../../../core/world/testing/sample-log'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import { faultLines } from './link-faults'

const lossy = (lossPercent: number) => ({ ...defaultLinkRule, lossPercent })

it.each<[Partial<LinkRules>, string]>([
  [{}, ''],
  [{ single: { 'S1>S2': lossy(20) } }, '20 % dropped, to S2'],
  [{ single: { 'S2>S1': lossy(20) } }, '20 % dropped, to S1'],
  [{ single: { 'S1>S2': lossy(20), 'S2>S1': lossy(20) } }, '20 % dropped'],
  [{ single: { 'S1>S2': lossy(20) }, cuts: ['S1>S2'] }, ''],
  [{ servers: lossy(10), cuts: ['S1>S2'] }, '10 % dropped, to S1'],
])('with the links %j, a screen reader hears "%s"', (links, words) => {
  const world = { ...sampleWorld(), links: { ...defaultLinks, ...links } }
  expect(faultLines(world, s1, s2).join(', ')).toBe(words)
})
