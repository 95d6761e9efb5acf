import { createElement } from 'react'
import { expect, it } from 'vitest'

import { defaultRaftOptions } from '../../../core/raft/index'
import { plainHeader } from '../../../core/world/testing/header'
import { openApp } from '../../app/testing/open-app'
import { one, seesTexts } from '../../app/testing/read-page'
import { CommandBar } from './CommandBar'

it('a read says how it was answered', async () => {
  const options = { ...defaultRaftOptions, preVote: true, checkQuorum: true }
  const { user, cluster, clusterStore } = await openApp('#/debug', {
    header: { ...plainHeader, options },
    only: createElement(CommandBar),
  })
  const now = () => clusterStore.getState().world?.at ?? 0
  async function pass(ms: number): Promise<void> {
    const end = now() + ms * 1000
    while (now() < end) {
      await cluster.request({ type: 'step' })
      await cluster.caughtUp()
    }
  }
  // Long enough for the first election.
  await pass(1000)

  for (const [line, result] of [
    ['put x 7', /committed/u],
    ['get x', /^S\d: x=7, by ReadIndex, [\d.]+ ms$/u],
    ['get x lease', /^S\d: x=7, lease requested, [\d.]+ ms$/u],
    ['get x log', /^S\d: x=7, committed at index \d+, [\d.]+ ms$/u],
    ['get x local @S2', /^S\d: x=7, which may be old, [\d.]+ ms$/u],
    ['get x soon', /The read mode is log, readindex, lease/u],
  ] as const) {
    await user.type(await one('input'), `${line}{Enter}`)
    await pass(300)
    await seesTexts('#command-result', [expect.stringMatching(result)])
  }
})
