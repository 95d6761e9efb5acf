import { it } from 'vitest'

import { openApp, sees } from '../../ui/app/testing/open-app'
import { arrivesAt, becomes } from '../../ui/app/testing/read-page'

it.each([
  ['Workshop', '#/learn/workshop', 'Write your own Raft'],
  ['Check', '#/check', 'Check your own Raft'],
])('the lab offers %s, at %s', async (name, address, heading) => {
  const { press } = await openApp('#/lab')
  await press(new RegExp(`^${name}`, 'u'))
  await arrivesAt(address)
  await sees(heading)
  await becomes(() => document.title, `${name} – Lab – Raft playground`)
})
