import { expect, it } from 'vitest'

import { micros } from '../raft/index'
import { defaultLinkRule, defaultLinks, type LinkRules } from '../server/links'
import { quietly } from '../world/applied'
import { sampleWorld } from '../world/testing/sample-world'
import { describeLinks } from './network-words'

const lossy = { ...defaultLinkRule, lossPercent: 50 }
const apart = (some: readonly string[], others: readonly string[]) =>
  some.flatMap((a) => others.flatMap((b) => [`${a}>${b}`, `${b}>${a}`]))
const halves = apart(['S1', 'S2'], ['S3', 'S4', 'S5'])

it.each<readonly [string, Partial<LinkRules>, Partial<LinkRules>]>([
  ['The network is partitioned: S1 S2 | S3 S4 S5', {}, { cuts: halves }],
  [
    'The network is partitioned: S1 | S2 S3 S4 S5',
    { cuts: [...halves, ...apart(['S1'], ['S2'])] },
    { cuts: apart(['S1'], ['S2', 'S3', 'S4', 'S5']) },
  ],
  [
    'The network is partitioned: S1 S2 | S3 S4 S5, and loses C1–S3',
    {},
    { cuts: [...halves, ...apart(['C1.k'], ['S3'])] },
  ],
  ['The network loses C1 → S3', { cuts: halves }, { cuts: [...halves, 'C1.k>S3'] }],
  [
    'The link S5 → S2 now has 10 to 20 ms on the way, 50 % dropped, 0 % doubled',
    { single: { 'S2>S5': lossy } },
    { single: { 'S2>S5': lossy, 'S5>S2': lossy } },
  ],
  [
    'The link S2 → S5 is like the other links again',
    { single: { 'S2>S5': lossy, 'S5>S2': lossy } },
    { single: { 'S5>S2': lossy } },
  ],
  ['The network stays as it was', { single: { 'S2>S5': lossy } }, { single: { 'S2>S5': lossy } }],
])('%s', (expected, before, after) => {
  // Records that come from another thread share no objects.
  const links: LinkRules = JSON.parse(JSON.stringify({ ...defaultLinks, ...after, version: 1 }))
  const linkHistory = { 0: { ...defaultLinks, ...before }, 1: links }
  const applied = quietly({ ...sampleWorld(), links, linkHistory })
  const { subject, text } = describeLinks({ type: 'links', links, at: micros(0) }, applied)
  expect(`${subject} ${text}`).toBe(expected)
})
