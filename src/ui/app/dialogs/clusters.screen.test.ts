import { createElement } from 'react'
import { describe, expect, it, onTestFinished, vi } from 'vitest'

import * as kept from '../../../runtime/storage/kept-clusters'
import { openApp } from '../testing/open-app'
import { attributesOf, seesTexts } from '../testing/read-page'
import { ClustersDialog } from './ClustersDialog'

const usedAt = Date.UTC(2026, 0, 2)
const main = { name: 'main', bytes: 2000, usedAt }
const other = { name: 'other', bytes: 30, usedAt: null }

/** The databases behind the list have tests of their own. */
async function open(clusters: readonly kept.KeptCluster[] | null) {
  const list = vi.spyOn(kept, 'keptClusters').mockResolvedValue(clusters)
  const remove = vi.spyOn(kept, 'deleteCluster')
  onTestFinished(() => {
    list.mockRestore()
    remove.mockRestore()
  })
  const only = createElement(ClustersDialog, { isOpen: true, onClose() {} })
  return { ...(await openApp('#/sandbox', { only })), list, remove }
}

describe('Saved clusters', () => {
  it('lists them, and deletes another one at the second press unless a tab has it open', async () => {
    const { press, list, remove } = await open([main, other])
    const when = new Date(usedAt).toLocaleString().replaceAll(/\s/gu, ' ')
    await seesTexts('tbody tr', [
      `main 2 kB ${when} Open on this page`,
      'other 30 bytes unknown Open Delete…',
    ])
    expect(attributesOf('a', 'href')).toEqual([`${location.origin}/?cluster=other`])
    remove.mockResolvedValue(false)
    await press('Delete…')
    expect(remove).not.toHaveBeenCalled()
    await press('Delete all its data')
    await seesTexts('p', ['other is open in another tab. Close that tab first.'])
    expect(remove.mock.calls).toEqual([[list.mock.lastCall?.[0], 'other']])
    remove.mockResolvedValue(true)
    list.mockResolvedValue([main])
    await press('Delete…')
    await press('Delete all its data')
    await seesTexts('tbody th, p', ['main', 'other was deleted.'])
  })

  it('says so if the browser can’t list them', async () => {
    await open(null)
    await seesTexts('table, p', ['This browser cannot list its databases.'])
  })
})
