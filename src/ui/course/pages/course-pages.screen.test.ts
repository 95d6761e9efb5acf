import { createElement } from 'react'
import { describe, expect, it, vi } from 'vitest'

import { chapters } from '../../../course/lesson/course'
import { editScenario, openScenario, scenarioStore } from '../../../playground/store/scenario-store'
import { controlScrolling, replaceGlobal } from '../../app/testing/browser-outputs'
import { controls, openApp, sees, textOf, waitFor } from '../../app/testing/open-app'
import { all, arrivesAt, find, linksIn, textsOf } from '../../app/testing/read-page'
import { Figure2Page } from './Figure2Page'
import { LearnPage } from './LearnPage'
import { WholeCourse } from './WholeCourse'

describe('the list of lessons', () => {
  async function openList(lessonsDone: readonly string[]) {
    const app = await openApp('#/learn', { only: createElement(LearnPage), view: { lessonsDone } })
    await sees('Learn how Raft works')
    return app
  }
  const actions = () => textsOf('h1 + p + div > :is(button, span)')
  const cardOf = (title: string) =>
    all('li').find((item) => item.querySelector('strong')?.textContent === title) as HTMLElement

  it('numbers the core chapters, and starts with the first lesson', async () => {
    const scrollTo = controlScrolling()
    const app = await openList([])
    expect(textsOf('section > h2')).toMatchInlineSnapshot(`
      [
        "1. The problem",
        "2. Elections",
        "3. Copying the log",
        "4. A change of leader",
        "5. Entries of earlier terms",
        "6. What Raft guarantees",
        "7. A complete service",
        "The end of the core: Test yourself",
        "Optional: Raft in production",
        "Optional: Challenges",
        "Optional: Famous failures",
        "For programmers: The workshop",
      ]
    `)
    expect(actions()).toEqual(['Raft in 15 minutes', 'Start the course', 'Glossary'])
    expect(textsOf('[aria-label="The problem"] li > a, [aria-label="The problem"] summary'))
      .toMatchInlineSnapshot(`
        [
          "Lesson · 3 min One server One computer, one value, and a crash.",
          "Lesson · 2 min Two copies A first attempt: send every command to two servers.",
          "Lesson · 2 min One server in charge The same two writes, this time with Raft.",
          "Lesson · 5 min How many copies? When may a client be told that its write is safe?",
          "Lesson · 4 min What if a rule changes? Three questions show what a rule is for.",
          "Practice Are these servers enough? A new question each time, as many as you like.",
          "What to remember from chapter 1",
        ]
      `)
    expect(linksIn(find('[aria-label=Elections] ol + p'))).toMatchInlineSnapshot(`
      [
        "Puzzle: Two leaders at once → #/learn/two-leaders",
        "Break it: Take your own vote back → #/learn/vote-back",
        "Puzzle: Make a leader step down → #/learn/depose",
        "Puzzle: An election without a winner → #/learn/no-winner",
        "Break it: Vote for all who ask → #/learn/many-votes",
      ]
    `)
    expect(all('li > a:not(:has([aria-hidden]))').map((card) => card.getAttribute('href'))).toEqual(
      ['test', 'figure-2', 'workshop/fix', 'workshop/write', 'workshop/what-if'].map(
        (name) => `#/learn/${name}`,
      ),
    )

    // A card shows the moment of the first question, at which S4 and S5 have crashed.
    const card = cardOf('How many copies?')
    const states = () => all('[data-shape]', card).map(({ dataset }) => dataset['shape'])
    expect(states()).toEqual([])
    await scrollTo(card)
    await waitFor(() =>
      expect(states()).toEqual(['leader', 'follower', 'follower', 'down', 'down']),
    )

    await app.press('Raft in 15 minutes')
    await arrivesAt('#/learn/in-15-minutes')
    await app.press('Start the course')
    await arrivesAt('#/learn/one-server')
    await app.user.click(find('a', card))
    await arrivesAt('#/learn/majority')
    await app.user.click(find('a', cardOf('Who grants a vote?')))
    await arrivesAt(/^#\/learn\/practice-vote-[1-9]\d{0,3}$/u)
  })

  it('marks the 15 minutes as done, and then offers the course first', async () => {
    await openList(['in-15-minutes'])
    expect(actions()).toEqual(['Raft in 15 minutes done', 'Start the course', 'Glossary'])
    expect(textsOf('button.ink')).toEqual(['Start the course'])
  })

  it('lists the drafts of lessons by title, and opens them in the editor', async () => {
    const votes = 'title "Votes"\ncluster S1\nsay "One."'
    for (const text of [votes, 'cluster S1', 'title "Logs"\nsay "Unfinished']) {
      openScenario('', 'my-lesson')
      editScenario(text)
    }
    const app = await openList([])
    expect(textOf()).toContain('Your drafts: Logs, 2 lines Votes, 3 lines 1. The problem')
    await app.press(/^Votes/u)
    await arrivesAt('#/edit')
    expect(scenarioStore.getState().text).toBe(votes)
  })

  it('says where to stop between sittings', async () => {
    await openList([])
    expect(textOf()).toContain('breaks after chapters 3 and 6')
    const stops = all('section').filter((each) => textOf(each).includes('A good place to stop'))
    expect(stops.map((each) => textOf(find('h2 span', each)))).toEqual(['3.', '6.'])
  })

  it('marks what is done, counts only lessons of the core, and continues at the first open one', async () => {
    const app = await openList([
      'one-server',
      'majority',
      'elect-s2',
      'depose',
      'practice-vote',
      'pre-vote',
      'test',
    ])
    expect(actions()).toMatchInlineSnapshot(`
      [
        "Raft in 15 minutes",
        "Continue the course",
        "Glossary",
        "2 of 25 lessons finished",
      ]
    `)
    const marks = all('span').filter((span) => textOf(span) === 'done')
    const marked = marks.map((mark) =>
      textOf(
        mark.closest('li')?.querySelector('strong') ?? (mark.previousElementSibling as Element),
      ),
    )
    expect(marked).toMatchInlineSnapshot(`
      [
        "One server",
        "How many copies?",
        "Make S2 the leader",
        "Who grants a vote?",
        "Puzzle: Make a leader step down",
        "The test",
        "A server comes back",
      ]
    `)
    expect(textsOf('[data-next=true] strong')).toMatchInlineSnapshot(`
      [
        "Two copies",
      ]
    `)
    await app.press('Continue the course')
    await arrivesAt('#/learn/copies')
  })

  it('continues with the test after the last lesson, and with nothing after the test', async () => {
    const core = chapters.flatMap(({ isCore, files }) =>
      isCore ? files.map(({ name }) => name) : [],
    )
    const app = await openList(core)
    await app.press('Continue the course')
    await arrivesAt('#/learn/test')
    app.viewStore.setState({ lessonsDone: [...core, 'test'] })
    await waitFor(() => expect(controls('Continue the course')).toEqual([]))
  })
})

describe('Figure 2', () => {
  it('goes to the line of its address, and links each line to its lesson and its runs', async () => {
    const print = vi.fn<() => void>()
    replaceGlobal('print', print)
    const app = await openApp('', { only: createElement(Figure2Page, { line: 'voted-for' }) })
    await sees('Figure 2: all of Raft on one page')
    expect(textsOf('h2')).toMatchInlineSnapshot(`
      [
        "State",
        "RequestVote RPC",
        "AppendEntries RPC",
        "Rules for servers",
      ]
    `)
    expect(all('[role=alert]')).toEqual([])
    const line = find('li[aria-current]')
    await waitFor(() => expect(document.activeElement).toBe(line))
    expect(textOf(find('p', line))).toBe(
      'votedFor The candidate that has this server’s vote in currentTerm, if any.',
    )
    expect(linksIn(line)).toMatchInlineSnapshot(`
      [
        "Lesson: What must be on disk? → #/learn/lost-vote/vote-lost",
        "Try it first: Keep the vote in memory → #/learn/forget-vote",
        "Watch the run → #/learn/figure-2/voted-for/run",
      ]
    `)
    expect(find('details:not([open])', line).textContent).toContain('Election Safety breaks.')
    expect(textOf()).toContain('begins at term 0 again. Election Safety breaks.')
    expect(textOf()).toContain(
      'Nothing breaks with Figure 2 alone. But progress breaks if servers ignore RequestVote',
    )
    expect(textOf()).toContain('Only progress breaks. No candidate learns of a vote')
    await app.press('Print')
    expect(print).toHaveBeenCalledOnce()
  })

  it('says that it has no such line', async () => {
    await openApp('', { only: createElement(Figure2Page, { line: 'gone' }) })
    await sees('Figure 2 has no line “gone”.')
    expect(all('[aria-current]')).toEqual([])
  })
})

it('the whole course has every step with its answers, and folds the solutions of puzzles', async () => {
  const scrollTo = controlScrolling()
  const app = await openApp('', { only: createElement(WholeCourse) })
  const articles = await waitFor(() => {
    find('article')
    return all('article')
  })
  const titles = articles.map((article) => find('h3 a', article).getAttribute('href'))
  expect(titles).toEqual(
    chapters.flatMap(({ files, extras }) =>
      [...files, ...extras].map(({ name }) => `#/learn/${name}`),
    ),
  )
  const articleOf = (name: string) => articles[titles.indexOf(`#/learn/${name}`)] as HTMLElement

  const crash = find('a[aria-label="Step 6 of One server"]', articleOf('one-server'))
  expect(crash.getAttribute('href')).toBe('#/learn/one-server/crash')
  expect(textOf(crash.parentElement as Element)).toMatchInlineSnapshot(
    `"6 S1 crashes. It loses everything in its memory, but keeps what is on its disk. S1 will start again. What can it know about x? That x is 2: The log is still on the disk, so S1 can apply it again from the first entry to the last. That x is 1: That is the result of entry 1 alone. Entry 2 is on the disk, too. Nothing at all: The value of x is gone, but the commands that produced it are still on the disk."`,
  )
  const picture = crash.parentElement?.lastElementChild as Element
  await scrollTo(picture)
  await waitFor(() =>
    expect(find('button[data-server=S1]', picture).getAttribute('aria-label')).toMatch(/crashed/u),
  )
  await scrollTo(picture, false)
  await waitFor(() => expect(picture.childElementCount).toBe(0))

  const puzzle = articleOf('elect-s2')
  expect(find('details', puzzle).hasAttribute('open')).toBe(false)
  expect([...puzzle.children].slice(2).map((part) => textOf(part))).toMatchInlineSnapshot(`
    [
      "1 Three servers have just started, and none of them leads. You decide whose timer runs out. Your goal: Make S2 the leader.",
      "Hints and a solution Hint: Only a candidate can win. What turns a follower into a candidate? Hint: From the start: time out S2. Then deliver its requests and the replies. 2 S2’s timer runs out, so it votes for itself and asks the others for their votes. 3 S1 and S3 vote for S2, so S2 becomes the leader and sends heartbeats. 4 The first server to ask usually wins, because the others have no reason to refuse.",
    ]
  `)
  const withValues =
    articles.find((article) => article.getAttribute('aria-busy') === 'true') ?? puzzle
  await waitFor(() => expect(withValues.getAttribute('aria-busy')).toBe('false'))
  expect(textOf(withValues)).not.toMatch(/[{…]/u)
  await app.user.click(find('[aria-label=Chapters] button:nth-child(2)'))
  expect(document.activeElement?.textContent).toBe('Elections')
})
