import { EditorView } from '@codemirror/view'
import { describe, expect, it } from 'vitest'

import { courseText } from '../../../course/lesson/course-text'
import { scenarioLink } from '../../../playground/sharing/scenario-link'
import { editScenario, openScenarioFile } from '../../../playground/store/scenario-store'
import joined from '../../../runtime/scenario/testing/pasted/two-lessons-joined.raft?raw'
import { controls, sees, textOf, waitFor } from '../../app/testing/open-app'
import { all, arrivesAt, find } from '../../app/testing/read-page'
import { openSlides, says, shortLesson, stepRow } from '../../app/testing/slides'

function editor(): EditorView {
  const [root] = all('main div').flatMap(({ shadowRoot }) => shadowRoot ?? [])
  return EditorView.findFromDOM(find('.cm-editor', root)) as EditorView
}

function type(text: string): void {
  editor().dispatch({ changes: { from: 0, to: editor().state.doc.length, insert: text } })
}

const state = () => textOf(find('#scenario-state'))
const canPlay = () => controls('Play as a lesson')[0]?.matches(':disabled') === false

describe('the editor of lessons', () => {
  it('previews the step of its address, and keeps the last good text while there is an error', async () => {
    const app = await openSlides('#/edit/one-server/log')
    await says(/^Client A writes x=2\./u)
    expect(editor().state.doc.toString()).toBe(courseText('one-server'))
    expect(state()).toBe('The preview shows the step that you type in.')
    expect([canPlay(), controls('Show the original').length]).toEqual([true, 0])

    type('cluster S1\nsya "Hello."')
    await sees('The text has 1 error. The preview waits.')
    await says(/^Client A writes x=2\./u)
    expect(canPlay()).toBe(false)
    await app.press('Show the original')
    await waitFor(() => expect(editor().state.doc.toString()).toBe(courseText('one-server')))
    await app.press('Close the editor')
    await arrivesAt('#/learn/one-server/log')
  })

  it('drops a lesson’s name from its address when another text is opened, so that a reload keeps that text', async () => {
    const app = await openSlides('#/edit/one-server')
    const entries = history.length
    await app.press('Examples')
    await app.press('Electing a leader')
    await arrivesAt('#/edit')
    expect(editor().state.doc.toString()).toBe(courseText('first-leader'))
    expect(history.length).toBe(entries)
  })

  it('drops that name also for a file that has the same one', async () => {
    await openSlides('#/edit/one-server')
    await says(/./u)
    await openScenarioFile(new File([shortLesson], 'one-server.raft'))
    await arrivesAt('#/edit')
  })

  it('closes to the list of drafts if the lesson was changed, because the lesson would look unchanged', async () => {
    const app = await openSlides('#/edit/one-server')
    await says(/./u)
    type(shortLesson)
    await sees('Show the original')
    await app.press('Close the editor')
    await arrivesAt('#/learn')
    await app.press(/, \d+ lines$/u)
    await waitFor(() => expect(editor().state.doc.toString()).toBe(shortLesson))
  })

  it('opens the latest text when an older version that was played is edited', async () => {
    const app = await openSlides('#/edit')
    await says(/^S1 has won/u)
    type(shortLesson)
    await app.press('Play as a lesson')
    await arrivesAt(scenarioLink(shortLesson))
    editScenario(`${shortLesson}\nsay "More."`)
    await app.press('Tools')
    await app.press('Edit')
    await sees('Show the original')
    expect(editor().state.doc.toString()).toContain('say "More."')
  })

  it('tells a draft from the open text that has its title', async () => {
    const app = await openSlides('#/edit/one-server')
    await says(/./u)
    type(`${courseText('one-server')}# Mine`)
    await app.press('Show the original')
    await app.press('Your drafts (1)')
    await sees(/One server, \d+ lines, with “# Mine”/u)
  })

  it('begins with a text that is a lesson', async () => {
    await openSlides('#/edit')
    await says(/^S1 has won/u)
    expect([state(), canPlay()]).toEqual(['The preview shows the step that you type in.', true])
  })

  it('lists the mistakes of all steps, and goes on previewing', async () => {
    await openSlides('#/edit/one-server/log')
    await says(/^Client A writes x=2\./u)
    type(joined.slice(0, joined.lastIndexOf('recording ')))
    await sees('Line 24 The event numbers start again.')
    type('cluster S1\nsay "One."\nsay "Two."\nask "Who?"\nsay "Three."\nevent 9999')
    await sees('Line 4 This question has no right answer')
    await sees('Line 6 `event` needs `recording` lines')
    expect([state(), canPlay()]).toEqual(['The text has 2 errors.', false])
    await says(/^(One|Two|Three)\.$/u)
  })

  it('folds a recording away until it is asked for, and shows its events', async () => {
    await openSlides('#/edit/one-server/log')
    await says(/^Client A writes x=2\./u)
    const pieces = [
      'Y2ZgLGJkZGRkgABWNgYWZ0O9IvFqpaLU9MziktSi',
      'YtfEopxKJauSotLUWgYGmEp1VQZlBg5tAA',
    ]
    const recording = pieces.map((piece) => `recording ${piece}\n`).join('')
    type(`cluster S1\n${recording}event 5\nsay "S1 is the {S1.role}."`)
    await says(/^S1 is the leader\.$/u)
    expect(editor().contentDOM.textContent).toMatch(/^cluster S1Show the recording \(2 lines\)/u)
    find('button', editor().contentDOM).click()
    expect(editor().contentDOM.textContent).toContain(pieces[0])

    type(`cluster S1\n${recording}event 6\nsay "Too late."`)
    await sees('Line 4 of the lesson: The recording has the events 0 to 5, but not 6.')
    expect(editor().contentDOM.textContent).not.toContain(pieces[0])
  })

  it('stays at its step in a new text, and plays that text as a lesson', async () => {
    const app = await openSlides('#/edit/one-server/crash')
    await says(/^S1 crashes/u)
    type(shortLesson)
    await says(/S3 is down\.$/u)
    await app.press('Just show me')
    expect(stepRow()).toBe('Back | Replay | (Next) | 3 of 3')
    await app.press('Play as a lesson')
    await arrivesAt(scenarioLink(shortLesson))
  })
})
