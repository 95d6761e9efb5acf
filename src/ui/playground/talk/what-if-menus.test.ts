import { expect, it } from 'vitest'

import { emptyStore } from '../../../core/kv/store'
import { set } from '../../../core/lib/persistent-map'
import { logIndex } from '../../../core/raft/index'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import { slotIn } from '../../actions/testing/sample-state'
import { usualSpec } from '../../parts/picture-context'
import { whatIfMenus } from './what-if-menus'

it('Read names its key in quotes if that has spaces', () => {
  const sample = sampleWorld()
  const slot = slotIn(sample, 'S1')
  const store = { ...emptyStore(), values: set(emptyStore().values, 'my x', '1') }
  const world = {
    ...sample,
    servers: { S1: { ...slot, server: slot.server && { ...slot.server, store } } },
    committed: { ...sample.committed, index: logIndex(0) },
  }
  const [reads] = whatIfMenus.More({ world, recent: [], parts: usualSpec.parts, selection: null })
  expect(reads).toMatchObject([{ label: 'Read “my x” at S1', requests: [{ key: 'my x' }] }])
})
