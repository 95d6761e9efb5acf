import { expect, it, onTestFinished, vi, type MockInstance } from 'vitest'

import { examQuestions } from '../../course/lesson/exam'
import { answerWords } from '../../deck/lesson'
import { TraceBuilder } from '../judge/traces/testing/trace-builder'
import { navigate } from '../../playground/store/navigate'
import { workshopPage } from '../../route'
import { drafts } from './workshop/tasks'
import { savedBy } from '../../ui/app/testing/browser-outputs'
import { drawn } from '../../ui/app/testing/clock'
import { fillStorage, notice, paste, reason } from '../../ui/app/testing/full-storage'
import { openApp, sees, type OpenedApp } from '../../ui/app/testing/open-app'
import { becomes, one, seesTexts, textsOf } from '../../ui/app/testing/read-page'
import { openSlides, questionForm, says } from '../../ui/app/testing/slides'

const [asked = expect.fail()] = examQuestions(5)
const choice = answerWords(asked.question.answers[0] ?? expect.fail())

/** Only the database of Check is full, so that the sandbox adds nothing to the notice. */
function fillDatabase(): MockInstance {
  const put = Reflect.get(IDBObjectStore.prototype, 'put')
  const full = vi.spyOn(IDBObjectStore.prototype, 'put')
  full.mockImplementation(function (this: IDBObjectStore, ...args) {
    if (!this.transaction.db.name.includes('.traces')) return put.apply(this, args)
    throw new DOMException('Full', 'QuotaExceededError')
  })
  onTestFinished(() => full.mockRestore())
  return full
}

async function answerInTest(): Promise<OpenedApp> {
  const app = await openSlides('#/learn/test-5/1')
  await says(asked.lesson.steps[0]?.say.text ?? '')
  await app.press(choice, questionForm())
  return app
}

function saveCode(task: string, text: string): void {
  drafts.save({ task, id: null, origin: 'own', text })
}

it('says on every page what is not saved, and offers each as a file, until there is room', async () => {
  const full = fillStorage()
  const app = await answerInTest()
  await seesTexts(notice, [`Not saved: your answers to test 5. ${reason}`])
  const sheet = await savedBy(() => app.press('Download'))
  expect(await sheet.text()).toContain(`1. ${asked.question.text}\n${choice} (`)

  navigate(app.viewStore, workshopPage('election', null))
  saveCode('election', '// mine')
  await seesTexts(notice, [`Not saved: your code for “election”, and 1 more. ${reason}`])
  await app.press('Download', await one('[aria-label="Not saved"]'))
  const code = await savedBy(() => app.press('your code for “election”'))
  expect([code.name, await code.text()]).toEqual(['election.js', '// mine'])

  navigate(app.viewStore, { page: 'exam', seed: 5, step: null })
  await sees('11 questions are still open.')
  full.mockRestore()
  dispatchEvent(new Event('visibilitychange'))
  await seesTexts(notice, [])
})

it('stays dismissed until other work is not saved', async () => {
  fillStorage()
  const app = await openSlides('#/learn/workshop/election')
  saveCode('election', '// first')
  await app.press('Dismiss: Not saved')
  saveCode('election', '// second')
  await drawn()
  await seesTexts(notice, [])
  saveCode('what-if', '// third')
  await seesTexts(notice, [`Not saved: your code for “what-if”, and 1 more. ${reason}`])
})

const mapping = '{"term":"epoch"}'

async function typeMapping(): Promise<OpenedApp> {
  const trace = new TraceBuilder()
  trace.send('a', 'b', { type: 'RequestVote', epoch: 1, top: 0, topEpoch: 0 })
  const app = await openApp('#/trace')
  await app.user.upload(await one('[aria-label="File to check"]'), new File([trace.text()], 'a'))
  await paste(app, 'textarea[aria-label=Mapping]', mapping)
  return app
}

it.each([
  {
    work: 'the text in the box of Check',
    what: 'the text that you pasted',
    file: ['pasted.txt', 'mine'],
    async make() {
      const app = await openApp('#/trace')
      await paste(app, '#pasted', 'mine')
      return app
    },
  },
  {
    work: 'a typed mapping',
    what: 'your mapping',
    file: ['mapping.json', mapping],
    make: typeMapping,
  },
  {
    work: 'an applied mapping',
    what: 'your mapping',
    file: ['mapping.json', mapping],
    async make() {
      const app = await typeMapping()
      await app.press('Apply')
      await drawn()
      // A refused mapping would stay a draft, whose notice has the same words.
      expect(textsOf('details [role=alert]')).toEqual([])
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

const unclosedHistory = '[{:process 0, :type :invoke, :f :read, :value nil}'

async function checkText(text: string): Promise<OpenedApp> {
  const app = await openApp('#/trace')
  await paste(app, '#pasted', text)
  await app.press('Check the text')
  await becomes(() => location.hash === '#/trace', false)
  return app
}

/** Closes the page, and reads the box of Check in a new one. */
async function boxAfter(app: OpenedApp): Promise<string> {
  app.close()
  await openApp('#/trace')
  return ((await one('#pasted')) as HTMLTextAreaElement).value
}

it('offers a checked text that the database refuses, and keeps its draft', async () => {
  fillDatabase()
  const app = await checkText(unclosedHistory)
  await seesTexts(notice, [`Not saved: the text that you checked. ${reason}`])
  const saved = await savedBy(() => app.press('Download'))
  expect(await saved.text()).toBe(unclosedHistory)
  expect(await boxAfter(app)).toBe(unclosedHistory)
})

it.each([
  ['drops its draft', unclosedHistory, ''],
  ['keeps a newer draft', 'newer', 'newer'],
])('stores a checked text once there is room, and %s', async (_, typed, box) => {
  const full = fillDatabase()
  const app = await checkText(unclosedHistory)
  await one(notice)
  await one('main [role=alert]')
  await paste(app, '#pasted', typed)
  full.mockRestore()
  await becomes(() => {
    dispatchEvent(new Event('visibilitychange'))
    return document.querySelector(notice)
  }, null)
  expect(await boxAfter(app)).toBe(box)
  await sees('Opened before Pasted text')
})

it('keeps the draft of a pasted text that opens on another page', async () => {
  const scenario = 'cluster S1 S2 S3\ntimeout S1\n'
  expect(await boxAfter(await checkText(scenario))).toBe(scenario)
})
