import { expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { openApp, sees, type OpenedApp } from '../../app/testing/open-app'
import { attributesOf, becomes, find, one, seesTexts } from '../../app/testing/read-page'

/** Figure 8 (c). */
const figure8 = `cluster S1 S2 S3 S4 S5
node S1 term=4 log=1,2,4
node S2 term=4 log=1,2
node S3 term=4 log=1,2
node S4 term=4 log=1
node S5 term=4 log=1,3`

const withFate = (fate: string) =>
  attributesOf(`td:has([data-fate=${fate}])`, 'data-entry').join(' ')

async function ask(question: string, scenario = figure8): Promise<OpenedApp> {
  const app = await openApp('#/sandbox', { scenario })
  await app.press('More', await one('[aria-label=Tools]'))
  await app.press(question, await one('[role=menu]'))
  return app
}

it('says who can win at the shown moment', async () => {
  const { cluster, press } = await ask('Who can win?')
  await sees('S1, S2, S3 and S5 can win.')
  await cluster.request({ type: 'crash', server: serverId('S4'), fault: null })
  await seesTexts('[data-notes]', ['yes, 4 of 5', 'no, 2 of 5', 'no, 2 of 5', '–', 'yes, 3 of 5'])
  await press('Who can win?', find('[aria-label=Panels]'))
  await seesTexts('[data-notes]', [])
})

it('marks each entry’s fate, and shows how the chosen one is lost', async () => {
  const { user, press } = await ask('What is safe?')
  await becomes(() => withFate('canBeLost'), 'S1:2 S1:3 S2:2 S3:2 S5:2')
  expect(withFate('safe')).toBe('S1:1 S2:1 S3:1 S4:1 S5:1')
  await user.click(find('[data-entry="S5:2"]'))
  await sees('Entry 2 of term 3 can be lost')
  await press('Show it')
  await sees('S5 replaces index 2')
  await one('#play[aria-label=Pause]')
  await user.keyboard('{End}')
  await becomes(() => find('[data-entry="S5:2"]').title.includes('term 2'), true)
})

it('says that it counts the votes behind a cut link too', async () => {
  await ask('Who can win?', `${figure8}\nready\npart S1,S2|S3,S4,S5`)
  await sees('If no link is cut, S1, S2, S3 and S5 can win.')
  await becomes(() => attributesOf('[data-notes]', 'data-notes')[0], 'win if healed?')
})

it('has both answers at the address of its tab', async () => {
  await openApp('#/debug/outlook', { scenario: figure8 })
  await sees('S1, S2, S3 and S5 can win.')
  await sees('Entries up to index 1 are safe. 3 entries can be lost.')
})

it('says why it does not know', async () => {
  await ask('What is safe?', `${figure8}\nopt voteOnlyForUpToDateLog=false`)
  await sees('No entry is known to be safe.')
  await sees('A rule is switched off')
  await becomes(() => withFate('safe'), '')
})
