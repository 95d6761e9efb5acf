import { createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { courseLesson } from '../../../course/lesson/course-text'
import { lessonWords } from '../../../course/testing/lesson-words'
import { scenarioLink } from '../../../playground/sharing/scenario-link'
import { navigate, setPresenting } from '../../../playground/store/navigate'
import { titleOfRun } from '../../../playground/store/title-of-run'
import { lessonPage, type StepLabel } from '../../../route'
import joined from '../../../runtime/scenario/testing/pasted/two-lessons-joined.raft?raw'
import { printedBy } from '../../app/testing/browser-outputs'
import {
  controls,
  openApp,
  sees,
  textOf,
  waitFor,
  type OpenedApp,
} from '../../app/testing/open-app'
import {
  all,
  arrivesAt,
  find,
  linksIn,
  noticesOf,
  seesTexts,
  textsOf,
} from '../../app/testing/read-page'
import {
  answerMarks,
  openSlides,
  questionForm,
  says,
  shortLesson,
  stepRow,
} from '../../app/testing/slides'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { CourseLessonPage } from './CourseLessonPage'
import { PracticePage } from './PracticePage'

const link = scenarioLink(shortLesson)
const lastSentence = 'Skipped: A writes x. S3 is down.'

/** The lesson of the address. The pages that it leads to are not drawn. */
function LessonOnly() {
  const route = useFrameStore(useStores().viewStore, (view) => view.route)
  const page =
    route.page === 'lesson' &&
    createElement(route.name.startsWith('practice-') ? PracticePage : CourseLessonPage, {
      name: route.name,
    })
  return page
}

/** Opens a lesson of the course, or the one in a link. */
async function openLesson(
  name: string,
  step: StepLabel | null = null,
  open = openSlides,
): Promise<OpenedApp> {
  const app = await open('#/learn', { only: createElement(LessonOnly) })
  navigate(app.viewStore, lessonPage(name, step))
  return app
}

const verdict = () => textOf(find('[role=status]', questionForm()))
const reasons = () =>
  all('details li', questionForm()).map(
    (item) => `${find('[role=img]', item).getAttribute('aria-label')} ${textOf(item)}`,
  )
const pressServer = (app: OpenedApp, id: string) =>
  app.user.click(find(`button[data-server=${id}]`))
const pictureView = () => find('[data-slide] [data-view]').dataset['view']

async function showAnswer(
  app: Awaited<ReturnType<typeof openApp>>,
  label = 'Just show me',
): Promise<void> {
  await waitFor(() => find('[data-next]:not([aria-disabled])'))
  await app.press(label)
}

describe('a lesson', () => {
  it('warns of steps that may be about an unused recording, until it is left', async () => {
    const withLeftover = joined.replace(/(?<=^recording .*\n)[^]*?(?=^recording)/mu, '')
    const app = await openLesson(scenarioLink(withLeftover))
    await says('The run begins with 3 servers.')
    expect(noticesOf(app)).toEqual([expect.stringMatching(/^Line 23 of the lesson: No step uses/u)])
    navigate(app.viewStore, lessonPage(link))
    await says('All three wait.')
    expect(noticesOf(app)).toEqual([])
  })

  it('judges answers, and counts the solved questions at its end', async () => {
    const app = await openLesson(link)
    await says('All three wait.')
    expect(stepRow()).toBe('(Back) | (Replay) | Next | 1 of 3')
    expect(document.activeElement).toBe(find('[data-sentence]'))
    await app.user.keyboard('{Enter}')

    await says('S1 asks in round 1.')
    await arrivesAt(`${link}&step=asks`)
    expect(stepRow()).toBe('Back | Replay | Just show me | 2 of 3')
    expect(textOf(find('legend', questionForm()))).toBe('Who wins?')
    expect(answerMarks()).toEqual(['No one', 'S1', 'S2'])
    // The highlight would give the answer away.
    expect(app.viewStore.getState().selection).toBeNull()
    await pressServer(app, 'S2')
    await sees('Not quite.')
    expect(verdict()).toBe('Not quite. It has not asked.')
    expect(answerMarks()).toEqual(['No one', 'S1', 'S2, pressed, wrong'])
    expect(find('details', questionForm()).hasAttribute('open')).toBe(false)
    await app.press('S1', questionForm())
    expect(verdict()).toBe('Right. It asked first.')
    expect(find('details', questionForm()).hasAttribute('open')).toBe(true)
    expect(reasons().toSorted()).toEqual([
      'Wrong: No one: Two of three are enough.',
      'Wrong: S2: It has not asked.',
    ])
    expect(app.viewStore.getState().selection).toEqual({ type: 'server', server: 'S1' })
    await app.press('No one')
    expect(answerMarks()).toEqual(['No one', 'S1, pressed, right', 'S2'])

    await app.press('Next')
    await says(lastSentence)
    await showAnswer(app)
    expect(answerMarks()).toEqual(['S1, pressed, right', 'S2, pressed, right', 'S3'])
    await app.press('Finish')
    await says('The end. That was “Two questions”.')
    expect(textOf(find('[data-sentence] + p'))).toBe(
      'You solved 1 of 2 questions. Go to an open question Read more: §5.2 , Figure 8',
    )
    expect(linksIn(find('[data-sentence] + p'))).toEqual([
      expect.stringMatching(/^§5\.2 → https:.*#page=5$/u),
      expect.stringMatching(/^Figure 8 → https:.*#page=8$/u),
    ])
    expect(stepRow()).toBe('Back | More lessons | What if…')
    await app.press('Go to an open question')
    await arrivesAt(`${link}&step=down`)
    await app.press('Back')
    await says('S1 asks in round 1.')
    expect(verdict()).toBe('Right. It asked first.')
  })

  it('takes several marks as one answer, and says what is missing or wrongly marked', async () => {
    const app = await openLesson(link, 'down')
    await says(lastSentence)
    expect(textOf(find('legend', questionForm()))).toBe('Who runs? Mark all that apply.')
    await app.press('S1', questionForm())
    await pressServer(app, 'S3')
    await waitFor(() => expect(answerMarks()).toEqual(['S1, pressed', 'S2', 'S3, pressed']))
    const { marked, selection } = app.viewStore.getState()
    expect(marked.map((each) => each.type === 'server' && each.server)).toEqual(['S1', 'S3'])
    expect(selection).toBeNull()
    await app.press('Check')
    expect(verdict()).toBe(
      'Not quite. S2 should be marked: It answers. S3 should not be marked: It is down.',
    )
    expect(answerMarks()).toEqual(['S1, pressed, right', 'S2', 'S3, pressed, wrong'])
    expect(reasons()).toEqual(['Right: S1: It answers.'])
    await app.press('S3', questionForm())
    await app.press('S2', questionForm())
    expect(answerMarks()).toEqual(['S1, pressed, right', 'S2, pressed', 'S3'])
    await app.press('Check')
    expect(verdict()).toBe('Right.')
    expect(reasons()).toEqual(['Right: S1 · S2: It answers.', 'Wrong: S3: It is down.'])
    expect(app.viewStore.getState().marked).toEqual([])
  })

  const chain = scenarioLink(`cluster S1 S2 S3
say "S1 wins."
order "How?"
right "Time out" "It begins so."
right "Ask" "Only a candidate asks."
right "Lead" "It needs votes."`)

  it('takes answers in an order, and names the first that comes too early', async () => {
    const app = await openLesson(chain)
    await says('S1 wins.')
    const choose = async (...texts: readonly string[]) => {
      for (const text of texts) {
        const buttons = all('button', questionForm())
        await app.user.click(
          buttons.find((each) => textOf(each).endsWith(text)) ?? expect.fail(text),
        )
      }
    }
    await choose('Time out', 'Check')
    expect(verdict()).toBe('Not quite. The order that you checked needs 2 more.')
    await choose('Lead', 'Ask', 'Check')
    expect(verdict()).toBe(
      'Not quite. In the order that you checked, number 2 comes too early. It needs votes.',
    )
    expect(answerMarks().toSorted()).toEqual([
      '1 Time out, pressed, right',
      '2 Lead, pressed, wrong',
      '3 Ask, pressed',
    ])
    await choose('Undo', 'Undo')
    expect(textsOf('[aria-pressed=true]', questionForm())).toEqual(['1 Time out'])
    await choose('Lead', 'Ask', 'Lead', 'Lead', 'Check')
    expect(verdict()).toBe('Right.')
    expect(textsOf('[aria-pressed]', questionForm())).toEqual(['1 Time out', '2 Ask', '3 Lead'])
  })

  it('prints the answers of an ordered question mixed, and their order in the key', async () => {
    const app = await openLesson(chain)
    const text = textOf(await printedBy(() => app.press('Print')))
    const letters = ['Time out', 'Ask', 'Lead'].map((each) => text[text.indexOf(`) ${each}`) - 1])
    expect(letters).not.toEqual(['A', 'B', 'C'])
    expect(text).toContain(`1. ${letters.join(', ')}.`)
    expect(text).toMatch(/1\. Time out.*2\. Ask.*3\. Lead/u)
  })

  it('holds a question back while its step moves, and can be paused or skipped', async () => {
    const app = await openLesson(link, null, openApp)
    await says('All three wait.')
    await app.press('Next')
    await app.press('Pause')
    expect(stepRow()).toBe('Back | Continue | Skip ahead | 2 of 3')
    expect(questionForm().dataset['waiting']).toBe('true')
    await app.press('Skip ahead')
    await says('S1 asks in round 1.')
    expect(questionForm().dataset['waiting']).toBe('false')
    await showAnswer(app)
    expect(verdict()).toBe('The answer is marked. It asked first.')
    await app.press('Next')
    await app.press('Pause')
    expect(textOf(find('[data-covered=true] > p'))).toBe('Skipped: A writes x.')
  })

  it('keeps the answer from a click that comes too late to skip ahead', async () => {
    const app = await openLesson(link, null, openApp)
    await says('All three wait.')
    await app.press('Next')
    await app.press('Pause')
    const button = find('[data-next]')
    const observer = new MutationObserver(() => {
      observer.disconnect()
      button.click()
    })
    observer.observe(button, { childList: true, characterData: true, subtree: true })
    await app.press('Skip ahead')
    await says('S1 asks in round 1.')
    await waitFor(() => find('[data-next]:not([aria-disabled])'))
    expect(verdict()).toBe('')
  })

  it('shows the answer before it goes on in a lecture hall, and keeps no score there', async () => {
    const app = await openLesson(link, 'asks')
    await says('S1 asks in round 1.')
    setPresenting(app.viewStore, true)
    await app.press('Show the answer')
    expect(find('[data-size]').dataset['size']).toBe('hall')
    expect(verdict()).toBe('Right. It asked first.')
    await app.press('Next')
    await says(lastSentence)
    await showAnswer(app, 'Show the answer')
    await app.press('Finish')
    await says(/^The end/u)
    expect(textOf()).not.toContain('You solved')
    setPresenting(app.viewStore, false)
    await sees('You solved 0 of 2 questions.')
  })

  it('names a line that fails, and offers to try again', async () => {
    const app = await openLesson(
      scenarioLink('cluster S1\nsay "One."\nexpect S1.term=7\nsay "Two."'),
    )
    await says('One.')
    await app.press('Next')
    await sees('Line 3 of the lesson:')
    expect(stepRow()).toBe('Back | (Replay) | Try again | 2 of 2')
  })

  it.each([
    [9, lastSentence, 'This lesson has no step 9: its last one is 3.'],
    ['gone', 'All three wait.', 'This lesson has no step “gone”, so it begins with its first one.'],
  ])('says that it has no step %s', async (step, sentence, notice) => {
    const app = await openLesson(link, step)
    await says(sentence)
    expect(noticesOf(app)).toEqual([notice])
  })

  it('says that there is no such lesson, and leads to the list', async () => {
    const app = await openLesson('paxos')
    await sees('There is no lesson “paxos”.')
    await app.press('All lessons')
    await arrivesAt('#/learn')
  })

  it.each([
    ['cluster S1 S2 S3', 'both', ['follower', 'follower', 'follower']],
    ['cluster S1 S2 S3\nnode S1 term=1 log=1\nready', 'both', []],
    ['cluster S1 S2 S3\nhide ring', 'logs', []],
  ])(
    'has roles in the place of empty logs, unless those are all that it shows: %j',
    async (opening, view, roles) => {
      await openLesson(scenarioLink(`${opening}\nsay "Look."`))
      await says('Look.')
      await waitFor(() => expect(pictureView()).toBe(view))
      expect(textsOf('td b[data-shape]')).toEqual(roles)
      expect(all('td[data-server]').length > 0).toBe(roles.length === 0)
    },
  )

  it('hands its servers over in a “what if”, and leaves the sandbox as it was', async () => {
    const app = await openLesson(link, Infinity)
    await says(/^The end/u)
    const sandbox = app.places.sandbox.cluster.state().branches
    await app.press('What if…')
    await app.press('Cut')
    await app.press('Split in two')
    await arrivesAt(/^#\/scenario\?length=.*&try=/u)
    expect(titleOfRun(location.hash, null)).toBe('Two questions')
    expect(app.cluster.isPlaying()).toBe(false)
    const servers = () => Object.keys(app.clusterStore.getState().world?.servers ?? {})
    expect(servers()).toHaveLength(3)
    navigate(app.viewStore, { page: 'lessons' })
    await waitFor(() => expect(servers()).toHaveLength(5))
    expect(app.cluster.state().branches).toEqual(sandbox)
  })
})

describe('the course', () => {
  it('marks a lesson as done once it is read and all its questions are solved', async () => {
    const app = await openLesson('one-server', 'crash')
    const done = () => app.viewStore.getState().lessonsDone
    await says(/^S1 crashes/u)
    await app.press('That x is 2')
    await app.press('Next')
    await says(/^S1 restarts/u)
    expect(done()).toEqual(['one-server/crash'])
    await app.press('Next')
    await waitFor(() => expect(done()).toEqual(['one-server/crash', 'one-server']))
    await app.press('Finish')
    await sees('You solved 1 of 1 question. Read more')
    expect(textOf()).not.toContain('To remember')
    await app.press('Next lesson')
    await arrivesAt('#/learn/copies')
  })

  it('marks a lesson that was read as done with its last open question', async () => {
    const app = await openLesson('one-server', 'broken-disk')
    const done = () => app.viewStore.getState().lessonsDone
    await app.press('Finish')
    await app.press('Go to an open question')
    await says(/^S1 crashes/u)
    expect(done()).not.toContain('one-server')
    await app.press('That x is 2')
    await waitFor(() => expect(done()).toContain('one-server'))
  })

  it('counts a question that was solved in an earlier visit', async () => {
    const app = await openLesson('one-server', Infinity)
    await sees('You solved 0 of 1 question.')
    app.viewStore.setState({ lessonsDone: ['one-server/crash'] })
    await sees('You solved 1 of 1 question.')
    await waitFor(() => expect(app.viewStore.getState().lessonsDone).toContain('one-server'))
  })

  it('fills in a row of the method with each right answer', async () => {
    const app = await openSlides('#/learn/reply-first/relies')
    const rows = () => textsOf('[aria-label=Method] span')
    const promise = '“I will have the entry after a crash.”'
    await waitFor(() => expect(rows()).toEqual([promise, '', '']))
    await app.press('The leader, when it picks an index')
    await sees('Not quite.')
    expect(rows()).toEqual([promise, '', ''])
    await app.press('The leader, when it counts copies')
    await waitFor(() => expect(rows()).toEqual([promise, 'The leader, when it counts copies', '']))
  })

  it('shows the filled rows again where a step looks back at the method', async () => {
    await openSlides('#/learn/reply-first/method')
    await seesTexts('[aria-label=Method] span', [
      '“I will have the entry after a crash.”',
      'The leader, when it counts copies',
      'S2 replies, then crashes before it writes',
    ])
  })

  it('is done before its optional steps, which “Go deeper” opens', async () => {
    let app = await openSlides('#/learn/timing/longer-timeout')
    app.viewStore.setState({ lessonsDone: ['timing/slow-network'] })
    await says(/^If S2 waits longer/u)
    await app.press('Finish')
    await sees('You solved 1 of 1 question.')
    expect(app.viewStore.getState().lessonsDone).toContain('timing')
    await app.press('Back')
    await arrivesAt('#/learn/timing/longer-timeout')
    app.close()
    app = await openSlides('#/learn/timing/longer-timeout')
    await app.press('Go deeper')
    await arrivesAt('#/learn/timing/sliders')
  })

  it('copies the link of the step whose number is pressed', async () => {
    const app = await openSlides('#/learn/figure-8/7')
    await app.press('12 of 17')
    await sees('The link to “12 of 17” is copied.')
    expect(await navigator.clipboard.readText()).toBe(
      `${location.origin}/#/learn/figure-8/write-lost`,
    )
  })

  it('closes a chapter with what to remember', async () => {
    const app = await openLesson('reply-first', Infinity)
    await sees(/To remember from this chapter State machines that apply the same commands/u)
    await app.press('Next: practice')
    await arrivesAt('#/learn/practice-majority-1')
  })

  it('goes from practice to another question, or to the next chapter', async () => {
    const app = await openLesson('practice-majority-3')
    await says(/./u)
    expect(stepRow()).toMatch(/^\(Back\) \| \(Replay\) \| Show me \| 1 of \d$/u)
    await app.press('Show me')
    await app.press('Next chapter')
    await arrivesAt('#/learn/first-leader')
    app.close()

    const last = await openLesson('practice-majority-3', 99)
    await last.press('Another question')
    await arrivesAt('#/learn/practice-majority-4')
  })

  it('counts practice as done with its right answer', async () => {
    const name = 'practice-majority-3'
    const app = await openLesson(name)
    await says(/./u)
    expect(app.viewStore.getState().lessonsDone).toEqual([])
    await app.press(lessonWords(courseLesson(name)).right(1), questionForm())
    await waitFor(() => expect(app.viewStore.getState().lessonsDone).toEqual(['practice-majority']))
  })

  it('explains its words, in a sentence and in the glossary', async () => {
    const app = await openLesson(scenarioLink('cluster S1\nsay "It needs a majority."'))
    await says('It needs a majority.')
    const meaning = find('[data-sentence] [popover]')
    meaning.dispatchEvent(Object.assign(new Event('toggle'), { newState: 'open' }))
    await sees(/^majority More than half/u, meaning)
    await app.press('Glossary')
    const words = textsOf('dialog dt').map((word) => word.toLowerCase())
    expect(words.indexOf('candidate')).toBeLessThan(words.indexOf('term'))
    expect(textsOf('dialog dl > div')).toContain(textOf(meaning))
    await app.press('Close')
    expect(all('dialog dt')).toEqual([])
  })
})

describe('a teacher', () => {
  it('embeds and edits the step that is shown', async () => {
    const app = await openLesson('one-server', 'log')
    await app.press('Embed…')
    const code = `<iframe src="${location.origin}/?embed#/learn/one-server/log" title="Raft playground" width="800" height="580" allow="fullscreen" style="max-width: 100%"></iframe>`
    await waitFor(() => expect((find('textarea') as HTMLTextAreaElement).value).toBe(code))
    await app.press('Copy code')
    await waitFor(() => expect(controls('Code copied')).toHaveLength(1))
    expect(await navigator.clipboard.readText()).toBe(code)
    await app.press('Edit')
    await arrivesAt('#/edit/one-server/log')
  })

  it('prints a handout with a picture for each step, and the answers at its end', async () => {
    const app = await openLesson(link)
    const handout = await printedBy(() => app.press('Print'))
    expect(textsOf(':scope > h1, :scope > p', handout)).toEqual([
      'Two questions',
      'A short lesson. (§5.2, Figure 8)',
    ])
    expect(
      textsOf(':scope > ol > li > div > :not(:has([data-slide]))', handout).filter(Boolean),
    ).toEqual([
      '1.',
      'All three wait.',
      '2.',
      'S1 asks in round 1.',
      'Who wins? A) S2 B) No one C) S1',
      'Decide first, and cover what follows. It may show the answer.',
      '3.',
      'Skipped: A writes x. S3 is down.',
      'Who runs? Mark all that apply. A) S1 B) S2 C) S3',
      'Decide first, and cover what follows. It may show the answer.',
    ])
    expect(textsOf(':scope > section > div', handout)).toMatchInlineSnapshot(`
      [
        "2. C. Who wins? S1: It asked first. S2: It has not asked. No one: Two of three are enough.",
        "3. A, B. Who runs? S1 · S2: It answers. S3: It is down.",
      ]
    `)
    expect(all('button[data-server=S1]', handout).map(({ dataset }) => dataset['role'])).toEqual([
      'follower',
      'candidate',
      'leader',
    ])
  })

  it('prints the goal of a “Break it” between its prediction and its solution', async () => {
    const app = await openLesson('many-votes')
    const handout = await printedBy(() => app.press('Print'))
    const hasGoal = textsOf(':scope > ol > li', handout).map((step) =>
      step.includes('Your goal: Give one term two leaders.'),
    )
    expect(hasGoal).toEqual([true, false, false, false, false])
    expect(textsOf(':scope > ol > li:first-child > div > *', handout).slice(-3)).toEqual([
      'Decide first, and cover what follows. It may show the answer.',
      'Your goal: Give one term two leaders.',
      'Find your own run first. A solution follows below this line.',
    ])
  })

  it('prints histories in place of the servers, without their verdicts', async () => {
    const app = await openLesson('practice-history-1')
    const sheet = await printedBy(() => app.press('Print'))
    expect(all('article [data-operation]', sheet)).toHaveLength(6 * 5)
    expect(all('article :is(table, circle, [data-contradicting=true])', sheet)).toEqual([])
  })

  it('prints six practice questions, from the one that is shown', async () => {
    const app = await openLesson('practice-append-4')
    const sheet = await printedBy(() => app.press('Print'))
    expect(textsOf('h1', sheet)).toEqual([
      'Raft, sheet 4: Does this follower accept?',
      'Answer key',
    ])
    expect(textsOf('small', sheet)).toEqual(
      [4, 5, 6, 7, 8, 9].map((seed) => `${location.origin}/#/learn/practice-append-${seed}`),
    )
    expect(textsOf('article:first-of-type :is(p, caption, tr, li)', sheet)).toMatchInlineSnapshot(`
      [
        "1. S2 leads term 4. Its AppendEntries to S5 has prevLogIndex 5 and prevLogTerm 3, and carries entries 6 to 7. What does S5 do?",
        "Each box is a log entry with its term, below its index.",
        "Server Term Vote 1 2 3 4 5 6 7",
        "S1 follower 4 S2 1 3 3 3 3",
        "S2 leader 4 S2 1 3 3 3 3 3 4",
        "S3 follower 4 S2 1 3 3 3",
        "S4 follower 4 S2 1",
        "S5 follower 4 S2 1 3 3 3 3",
        "(a) Refuses: the terms don’t match",
        "(b) Accepts: it deletes some entries",
        "(c) Refuses: its log is too short",
        "(d) Accepts: it keeps all its entries",
      ]
    `)
  })
})

it('keeps the column of voters when all servers have the new configuration', async () => {
  await openSlides('#/learn/practice-members-1/4')
  await says(/Entry 2 reaches S1, S2, S3 and S4/u)
  await sees('S1 S2 S3 S4', await waitFor(() => find('[role=grid]')))
})
