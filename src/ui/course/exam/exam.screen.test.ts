import { describe, expect, it } from 'vitest'

import { examQuestions, type ExamQuestion } from '../../../course/lesson/exam'
import { answerWords } from '../../../deck/lesson'
import { navigate } from '../../../playground/store/navigate'
import { printedBy } from '../../app/testing/browser-outputs'
import { controls, sees, textOf, waitFor, type OpenedApp } from '../../app/testing/open-app'
import { all, arrivesAt, find, linksIn, noticesOf, textsOf } from '../../app/testing/read-page'
import { openSlides, questionForm, says, stepRow } from '../../app/testing/slides'
import { builtAnswer } from '../../../course/lesson/answers'
import { openResponses } from './stored-responses'

const seed = 5
const questions = examQuestions(seed)

function choicesFor({ question }: ExamQuestion, isRight: boolean) {
  const fitting = question.answers.filter((answer) => answer.isRight === isRight)
  return question.isBuilt ? fitting : fitting.slice(0, 1)
}

/** Answers the question on the screen. */
async function answer(app: OpenedApp, number: number, isRight: boolean): Promise<void> {
  const asked = questions[number - 1] as ExamQuestion
  await sees(`Test, question ${number} of 12`)
  await says(asked.lesson.steps[0]?.say.text ?? '')
  for (const choice of choicesFor(asked, isRight))
    await app.press(answerWords(choice), questionForm())
  if (asked.question.isBuilt) await app.press('Check', questionForm())
  await sees(isRight ? /^Right\./u : /^Not quite\./u, find('[role=status]', questionForm()))
}

/** Stores answers as an earlier visit has: `+` is right, `-` is wrong, and `.` is open. */
function answerEarlier(marks: string): void {
  for (const [i, asked] of questions.entries()) {
    if (marks[i] === '.') continue
    const choices = choicesFor(asked, marks[i] === '+')
    const given = asked.question.isBuilt ? builtAnswer(asked.question, choices) : choices[0]
    if (given !== undefined) openResponses(seed).respond(asked, given)
  }
}

const headline = () => textsOf('main h2, main h2 + p')
const states = () =>
  all('[aria-label="Your answers"] [role=img]').map((mark) => mark.getAttribute('aria-label'))
const waysOn = () => textsOf('main h2 + p + div > *')

describe('the final test', () => {
  it('is found under Learn once it is finished, also after another one was begun', async () => {
    answerEarlier('++-+++++++++')
    const [asked = expect.unreachable()] = examQuestions('b7')
    openResponses('b7').respond(asked, asked.question.answers[0] ?? expect.unreachable())
    const app = await openSlides('#/learn', { view: { lessonsDone: ['test'] } })
    await sees('You have finished')
    expect(textsOf('[aria-label="Test yourself"] ol + p a')).toEqual(['Test 5: 11 of 12 right'])
    await app.press(/^Test 5/u)
    await arrivesAt('#/learn/test-5')
  })

  it('counts only right answers, and continues at the first open question', async () => {
    const app = await openSlides('#/learn/test-5')
    await sees('The final test')
    expect(headline()[1]).toMatch(/^12 questions from all seven chapters/u)
    expect(waysOn()).toEqual(['Start', 'Another test'])
    expect(states()).toEqual([])
    expect(controls('Delete these answers')).toEqual([])

    await app.press('Start')
    await arrivesAt('#/learn/test-5/1')
    expect(stepRow()).toBe('Back | Skip for now | One try')
    await answer(app, 1, true)
    expect(stepRow()).toBe('Back | Next')
    await app.press('Next')
    await answer(app, 2, false)
    expect(all('button[aria-disabled=false]', questionForm())).toEqual([])
    await app.press('Back')
    await sees(/question 1 of 12.*Right\./u)
    await app.press('Back')
    await arrivesAt('#/learn/test-5')

    expect(headline()).toEqual(['1 of 12 right', '10 questions are still open.'])
    expect(states().slice(0, 3)).toEqual(['Right', 'Wrong', 'Open'])
    expect(app.viewStore.getState().lessonsDone).toEqual([])
    await app.press('Continue')
    await arrivesAt('#/learn/test-5/3')
    await app.press('Skip for now')
    await arrivesAt('#/learn/test-5/4')
  })

  it('is done with its last answer, and leads from each mistake to what should be repeated', async () => {
    answerEarlier('+-+++++++++.')
    const app = await openSlides('#/learn/test-5/11', { view: { lessonsDone: ['terms'] } })
    await app.press('Next')
    await answer(app, 12, false)
    await app.press('See the result')
    await arrivesAt('#/learn/test-5/end')
    expect(headline()).toEqual([
      '10 of 12 right',
      'Each mistake below leads to what you should repeat.',
    ])
    expect(app.viewStore.getState().lessonsDone).toEqual(['terms', 'test'])
    expect(noticesOf(app)).toEqual([])
    const rows = all('[aria-label="Your answers"] li')
    expect([0, 1, 11].map((i) => linksIn(rows[i] as HTMLElement))).toMatchInlineSnapshot(`
      [
        [
          "1. Are these servers enough? → #/learn/test-5/1",
        ],
        [
          "2. Who grants a vote? → #/learn/test-5/2",
          "Repeat: Terms → #/learn/terms",
          "Run it, and practise → #/learn/practice-vote-245066",
        ],
        [
          "12. A change: Accept without comparing → #/learn/test-5/12",
          "Break it: Accept without comparing → #/learn/no-check",
        ],
      ]
    `)
    expect(waysOn()).toEqual(['Another test', 'Next: write your own Raft'])
    expect(controls('Next: write your own Raft')[0]?.getAttribute('href')).toBe('#/learn/workshop')
  })

  it('opens the test that was answered last, whose answers can be deleted and brought back', async () => {
    answerEarlier('++++++++++++')
    const app = await openSlides('#/learn/test')
    await sees('Test 5')
    expect(headline()).toEqual(['12 of 12 right', 'There is nothing to repeat.'])
    await app.press('Copy link')
    await sees('Link copied')
    expect(await navigator.clipboard.readText()).toBe(`${location.origin}/#/learn/test-5`)
    await app.press('Delete these answers')
    await sees('The final test')
    expect(openResponses(seed).read()).toEqual({})
    await sees('Your answers are deleted. You can undo this until you leave or reload this test.')
    await app.press('Undo')
    await sees('12 of 12 right')
    expect(Object.keys(openResponses(seed).read())).toHaveLength(12)
    await app.press('Another test')
    await arrivesAt(/^#\/learn\/test-b[1-9]\d{0,4}$/u)
  })

  it('shows the run of a change after its answer, and leads back to the same question', async () => {
    const asked = examQuestions('b5')[12] as ExamQuestion
    const { steps } = asked.lesson
    const app = await openSlides('#/learn/test-b5/13')
    await says(steps[0]?.say.text ?? '')
    expect(all('pre > *').map(({ textContent }) => textContent)).toEqual(steps[0]?.code)
    expect(controls('See the run')).toEqual([])
    for (const choice of choicesFor(asked, true))
      await app.press(answerWords(choice), questionForm())
    await app.press('See the run')
    await says(steps[1]?.say.text ?? '')
    // A reload leaves only the history entry.
    const { exam: _, ...lastPages } = app.viewStore.getState().lastPages
    app.viewStore.setState({ lastPages })
    for (const { say } of steps.slice(1)) {
      await says(say.text)
      await app.press(say === steps.at(-1)?.say ? 'Finish' : 'Next')
    }
    await sees('The end.')
    expect(document.body.textContent).not.toContain('You solved')
    openResponses('b7').clear()
    await app.press('Back to the test')
    await arrivesAt('#/learn/test-b5/13')
    navigate(app.viewStore, { page: 'exam', seed: 'b5', step: null })
    await sees('Test b5')
    expect(headline()[0]).toBe('1 of 15 right')
    expect(openResponses(5).read()).toEqual({})
  })

  it('says that it has no such question', async () => {
    const app = await openSlides('#/learn/test-5/13')
    await sees('The final test')
    await waitFor(() =>
      expect(noticesOf(app)).toEqual(['The test has no question “13”: it has 12.']),
    )
  })

  it('prints a key whose letters are those of the right answers', async () => {
    const app = await openSlides('#/learn/test-5')
    const sheet = await printedBy(() => app.press('Print'))
    expect(textsOf('h1', sheet)).toEqual(['Raft, test 5', 'Answer key'])
    const asked = all('article', sheet)
    const key = textsOf('[aria-label="Answer key"] > div > b', sheet)
    const rightLines = questions.map(({ question }, i) => {
      const choices = textsOf('li', asked[i])
      return [`${i + 1}.`, ...choices.filter((_, place) => question.answers[place]?.isRight)].join(
        ' ',
      )
    })
    expect(key).toEqual(rightLines)
    expect(key).toMatchInlineSnapshot(`
      [
        "1. (c) 2",
        "2. (d) S5",
        "3. (d) Refuses: the terms don’t match",
        "4. (a) S1 (b) S2 (d) S4",
        "5. (a) Entry 1 (b) Entry 2 (c) Entry 3 (d) Entry 4 (e) Entry 5",
        "6. (c) 1 2 2 2 3 3 4",
        "7. (c) n is 23, and A gets 23",
        "8. (c) Waits for a commit in its own term",
        "9. (b) S1+S2+S3+S4",
        "10. (c) S4",
        "11. (b) Two servers can lead the same term",
        "12. (a) Logs can end alike, but differ earlier",
      ]
    `)
    expect(asked.map((each) => textOf(find('p', each)).endsWith('Mark all that apply.'))).toEqual(
      questions.map(({ question }) => question.isBuilt),
    )
    // The last two ask about a rule, not about servers.
    expect(asked.map((each) => all('table', each).length).join('')).toBe('111111111100')
    expect([0, 1, 9].map((i) => [textOf(find('p', asked[i])), ...textsOf('tr', asked[i])]))
      .toMatchInlineSnapshot(`
      [
        [
          "1. S2 leads a cluster of 4 servers. S1, S3 and S4 have crashed. A client wants to write x=1. How many servers must come back, at least, before the write is committed?",
          "Server",
          "S1 crashed",
          "S2 leader",
          "S3 crashed",
          "S4 crashed",
        ],
        [
          "2. Look at each server’s term and vote. S2’s election timer is about to run out, and its RequestVote will reach all other servers. Which servers grant S2 their vote? Mark all that apply.",
          "Server Term Vote",
          "S1 follower 4 S1",
          "S2 follower 2 S2",
          "S3 follower 4 S1",
          "S4 follower 4 S4",
          "S5 follower 2 S5",
        ],
        [
          "10. S3 has replaced entries 1 to 3 by a snapshot. It knows how far each follower’s log goes, and now sends a message to each follower. Which followers get InstallSnapshot from S3? Mark all that apply.",
          "Server Term Vote 1 2 3 4 5",
          "S1 follower 2 S3 1 1 2",
          "S2 follower 2 S3 1 1 2 2 2",
          "S3 leader 2 S3 snapshot 2 2",
          "S4 follower 2 S3 1 1",
          "S5 follower 2 S3 1 1 2 2 2",
        ],
      ]
    `)
  })
})

it('keeps the only try if nothing is marked', async () => {
  const app = await openSlides('#/learn/test-b7719/4')
  await says(/^No server leads/u)
  await app.press('Check', questionForm())
  await sees('Nothing is marked yet.', find('[role=status]', questionForm()))
  expect(openResponses('b7719').read()).toEqual({})
  await app.press('S1', questionForm())
  await waitFor(() => expect(textOf(find('[role=status]', questionForm()))).toBe(''))
})

it('gives one reason for candidates with equal logs', async () => {
  const app = await openSlides('#/learn/test-b7719/4')
  await says(/^No server leads/u)
  await app.press('S1', questionForm())
  await app.press('Check', questionForm())
  await sees('S2, S3 and S5 should each be marked')
})
