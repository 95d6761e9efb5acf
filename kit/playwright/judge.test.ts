import { readFileSync } from 'node:fs'

import type { TestInfo } from '@playwright/test'
import { expect, it } from 'vitest'

import { openRunText } from '../../src/debug/sharing/share-run'
import { keepRun } from './judge'
import type { Watched } from './watched'

it('attaches the history as a picture, with the contradiction marked', async () => {
  const opened = await openRunText(
    readFileSync('src/debug/testing/stale-read.raftrun.json', 'utf8'),
  )
  if (opened.type === 'refused') throw new Error(opened.refusal)
  const branches = new Map([
    ['a', { recording: opened.run, base: 0, findings: [], isVerified: true }],
  ])
  const ledger = { sessions: [{ own: 'a', previous: null, branches }], update: async () => {} }
  const attached = new Map<string, unknown>()
  const attach: TestInfo['attach'] = async (name, options) => void attached.set(name, options)
  await keepRun({ ledger } as unknown as Watched, { attach } as TestInfo)
  expect(attached.get('history.svg')).toEqual({
    contentType: 'image/svg+xml',
    body: expect.stringContaining('data-contradicting="true"'),
  })
})
