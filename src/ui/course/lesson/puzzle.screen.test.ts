import { describe, expect, it } from 'vitest'

import { scenarioLink } from '../../../playground/debug/sharing/scenario-link'
import { solutionLink } from '../../../course/lesson/solution-link'
import { controls, sees, textOf, waitFor, type OpenedApp } from '../../app/testing/open-app'
import { all, arrivesAt, find, linksIn, textsOf } from '../../app/testing/read-page'
import { openSlides, questionForm, says, stepRow } from '../../app/testing/slides'

const goal = () => textOf(find('[aria-label=Goal]'))
const pieces = () => textsOf('select option').slice(1)

/** Chooses a server or a message in the list, then what happens to it. */
async function move(app: OpenedApp, piece: string, action: string): Promise<void> {
  await waitFor(() => expect(pieces()).toContain(piece))
  await app.user.selectOptions(find('select'), piece)
  await pressWhenFree(app, action)
}

/** The board ignores a press while it carries out the move before. */
async function pressWhenFree(app: OpenedApp, action: string): Promise<void> {
  await waitFor(() => expect(controls(action)[0]?.getAttribute('aria-disabled')).toBe('false'))
  await app.press(action)
}

describe('a puzzle', () => {
  it('counts the moves, is done when its goal is reached, and links to the solution', async () => {
    const app = await openSlides('#/learn/elect-s2')
    await sees('Time is paused.')
    expect(goal()).toBe('Your goal: S2 leads. 0 of 4 moves used · can be done in 2')
    expect(stepRow()).toBe('(Undo) | Start again | Hint')
    expect(pieces()).toEqual(['S1, follower', 'S2, follower', 'S3, follower'])
    expect(controls('Deliver everything')[0]?.matches(':disabled')).toBe(true)
    await app.user.keyboard('{Enter}')

    await move(app, 'S2, follower', 'Time out S2')
    await sees('1 of 4 moves used')
    await waitFor(() =>
      expect(pieces().slice(3)).toEqual(['S2→S1 RequestVote, term 1', 'S2→S3 RequestVote, term 1']),
    )
    expect(app.viewStore.getState().lessonsDone).toEqual([])
    await pressWhenFree(app, 'Deliver everything (2)')
    await sees('Solved in 2 moves. The first server to ask usually wins')
    expect(goal()).toBe('Your goal: S2 leads. Reached.')
    expect(stepRow()).toBe('Undo | Start again | Show a solution | Next lesson')
    await waitFor(() => expect(app.viewStore.getState().lessonsDone).toEqual(['elect-s2']))
    expect(controls('Your solution')[0]?.getAttribute('href')).toBe(
      `${location.origin}/${solutionLink('elect-s2', ['t2', 'd21', 'd23', 'd12'])}`,
    )
    await app.press('Next lesson')
    await arrivesAt('#/learn/terms')
  })

  it('marks what the last move has changed in the logs', async () => {
    const app = await openSlides('#/learn/lost-write')
    const marks = () => textsOf('td [data-mark]')
    await sees('0 of 5 moves used')
    expect(marks()).toEqual([])
    await pressWhenFree(app, 'Deliver everything (2)')
    await waitFor(() => expect(marks()).toEqual(['term 1 x=7', 'term 1 x=7', 'term 1 x=7']))
    await app.press('Undo')
    await sees('0 of 5 moves used')
    expect(marks()).toEqual([])
  })

  it('says why it is lost, takes a move back, and starts again', async () => {
    const app = await openSlides('#/learn/no-winner')
    await move(app, 'S1, follower', 'Time out S1')
    await move(app, 'S1, candidate', 'Time out S1')
    await sees(
      'Term 1 is over, and the votes of a term can’t be given later. Undo, or start again.',
    )
    expect(find('[data-solved]').dataset['solved']).toBe('false')
    expect(app.viewStore.getState().lessonsDone).toEqual([])
    await app.press('Undo')
    await sees('1 of 5 moves used')
    expect(app.viewStore.getState().selection).toBeNull()
    await waitFor(() =>
      expect(app.viewStore.getState().route).toMatchObject({
        moves: [{ type: 'timeout', server: 'S1' }],
      }),
    )
    await app.press('Start again')
    await sees('0 of 5 moves used')
  })

  it('says what a move would do, and how many moves are enough', async () => {
    const puzzle =
      'cluster S1 S2 S3\ngoal "S2 leads." S2.role == leader\npar 2\nsay "Go."\ntimeout S2\nsettle\nsay "Won."'
    const app = await openSlides(scenarioLink(puzzle))
    await move(app, 'S3, follower', 'Crash S3')
    await waitFor(() => expect(controls('Time out S3')[0]?.matches(':disabled')).toBe(true))
    await app.user.selectOptions(find('select'), 'S2, follower')
    await sees('If its timer runs')
    expect(textOf(find('select ~ div p'))).toMatchInlineSnapshot(
      `"If its timer runs out: S2 times out: it has not heard from a leader of term 0; S2 becomes a candidate in term 1 and votes for itself."`,
    )
    await pressWhenFree(app, 'Time out S2')
    await move(app, 'S2→S1 RequestVote, term 1', 'Deliver S2→S1')
    await move(app, 'S1→S2 vote, term 1', 'Deliver S1→S2')
    await sees('Solved in 3 moves; 2 are enough. Won.')
    // A puzzle from a link is no part of the course.
    expect(controls('Your solution')).toEqual([])
    expect(app.viewStore.getState().lessonsDone).toEqual([])
  })

  it('gives its hints one by one, and then a solution', async () => {
    const app = await openSlides('#/learn/elect-s2')
    await app.press('Hint')
    expect(goal()).toMatch(/Hint: Only a candidate can win\. What turns a follower into one\?$/u)
    await app.press('Another hint')
    expect(goal()).toMatch(/Hint: Let S2 time out\. Then deliver its requests and the replies\.$/u)
    await app.press('Show a solution')
    await says(/^S2’s timer runs out/u)
    expect(stepRow()).toBe('Back | Next | Replay | Solution, 1 of 2')
    await app.press('Next')
    await app.press('Finish')
    expect(app.viewStore.getState().lessonsDone).toEqual([])
    await app.press('Try it yourself')
    await sees('0 of 4 moves used')
    await arrivesAt('#/learn/elect-s2')
  })

  it('asks for a prediction before it shows the goal of a “Break it”', async () => {
    const app = await openSlides('#/learn/many-votes')
    await says(/^The change:/u)
    expect(textOf(find('legend', questionForm()))).toBe('What can go wrong now?')
    expect(textOf()).not.toContain('Your goal')
    expect(stepRow()).toBe('Skip the prediction')
    await app.press(/^Two leaders in one term/u)
    await app.press('Build the run')
    await sees('Your goal: Two servers lead the same term. 0 of 6 moves used · can be done in 3')
  })
})

describe('the link of a solution', () => {
  const roleOfS2 = () => find('button[data-server=S2]').dataset['role']

  it('replays its moves, and shows the servers after each', async () => {
    const app = await openSlides(solutionLink('elect-s2', ['t2', 'd21', 'd12']))
    await sees('Moves for “Make S2 the leader”')
    expect(textOf(find('[data-solved=true]'))).toBe('Solved in 2 moves. It can be done in 2.')
    expect(textOf(find('[data-solved] + p'))).toMatch(
      /^Three servers have just started.* The goal: S2 leads\.$/u,
    )
    expect(textsOf('[aria-label=Moves] li')).toMatchInlineSnapshot(`
      [
        "The start",
        "Time out S2",
        "Deliver S2→S1 RequestVote, term 1",
        "Deliver S1→S2 vote, term 1",
      ]
    `)
    expect(linksIn(find('main'))).toEqual(['Try the puzzle yourself → #/learn/elect-s2'])
    await waitFor(() => expect(roleOfS2()).toBe('leader'))
    await app.press('Time out S2')
    await waitFor(() => expect(roleOfS2()).toBe('candidate'))
    expect(textsOf('[aria-label=Moves] [aria-pressed=true]')).toEqual(['Time out S2'])
    expect(app.viewStore.getState().lessonsDone).toEqual([])
  })

  it('does not pass moves that end too early', async () => {
    await openSlides(solutionLink('elect-s2', ['t2']))
    await sees('Moves for')
    expect(textOf(find('[data-solved=false]'))).toBe('Not solved. The moves end before the goal.')
  })

  it('refuses a link that was cut off', async () => {
    await openSlides(solutionLink('elect-s2', ['t2']).slice(0, -2))
    await sees('This solution can’t be checked')
    expect(all('main [role=alert]').map((alert) => textOf(alert))).toMatchInlineSnapshot(`
      [
        "The link is incomplete, or was changed. Ask for it again.",
      ]
    `)
  })
})
