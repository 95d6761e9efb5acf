import { expect, it } from 'vitest'

import { keepView } from '../../playground/store/view-memory'
import { savedBy } from './testing/browser-outputs'
import { fillStorage, notice, paste, reason } from './testing/full-storage'
import { openApp } from './testing/open-app'
import { seesTexts } from './testing/read-page'
import { openSlides } from './testing/slides'

it.each([
  {
    work: 'a note of the method',
    what: 'your notes on “many-votes”',
    file: ['many-votes-notes.txt', expect.stringMatching(/^[^:]+: one vote\n/u)],
    async make() {
      const app = await openSlides('#/learn/many-votes')
      await paste(app, '[placeholder^=What]', 'one vote')
      return app
    },
  },
  {
    work: 'progress in the course',
    what: 'your progress in the course',
    file: ['progress.json', '[\n  "commit"\n]'],
    async make() {
      const app = await openApp('#/learn')
      keepView(app.viewStore, '')
      app.viewStore.setState({ lessonsDone: ['commit'] })
      return app
    },
  },
])('offers $work as a file if the storage is full', async ({ what, file, make }) => {
  fillStorage()
  const app = await make()
  await seesTexts(notice, [`Not saved: ${what}. ${reason}`])
  const saved = await savedBy(() => app.press('Download', document.body))
  expect([saved.name, await saved.text()]).toEqual(file)
})
