import { describe, expect, it, onTestFinished, vi } from 'vitest'

import { serverId } from '../../../../core/raft/index'
import { storageKeys } from '../../../../runtime/storage/keys'
import { openStored } from '../../../../runtime/storage/stored'
import { scenarioLink } from '../../../../playground/sharing/scenario-link'
import { spokenStore } from '../../../../playground/store/spoken-store'
import { solutionLink } from '../../../../course/lesson/solution-link'
import {
  controls,
  openApp,
  sees,
  textOf,
  waitFor,
  type OpenedApp,
} from '../../../app/testing/open-app'
import { all, arrivesAt, find, linksIn, textsOf } from '../../../app/testing/read-page'
import { openSlides, questionForm, says, stepRow } from '../../../app/testing/slides'
import { MotionClock } from '../../../player/motion-clock'

const goal = () => textOf(find('[aria-label=Goal]'))
const hasMade = (moves: number) =>
  waitFor(() => expect(find('[aria-label=Goal]').dataset['moves']).toBe(String(moves)))
const pieces = () => textsOf('select option').slice(1)

/** Chooses a server or a message in the list, then what happens to it. */
async function move(app: OpenedApp, piece: string, action: string): Promise<void> {
  await waitFor(() => expect(pieces()).toContain(piece))
  await app.user.selectOptions(find('select'), piece)
  await pressWhenFree(app, action)
}

/** The board ignores a second press of the button whose move it carries out. */
async function pressWhenFree(app: OpenedApp, action: string): Promise<void> {
  await waitFor(() => expect(controls(action)[0]?.getAttribute('aria-disabled')).toBe('false'))
  await app.press(action)
}

describe('a puzzle', () => {
  it('is done when its goal is reached, and links to the solution', async () => {
    const app = await openSlides('#/learn/elect-s2')
    await sees('Time is paused.')
    expect(goal()).toBe('Your goal: Make S2 the leader.')
    expect(stepRow()).toBe('(Undo) | Start again | Hint')
    expect(pieces()).toEqual(['S1, follower', 'S2, follower', 'S3, follower'])
    expect(controls('Deliver everything')[0]?.matches(':disabled')).toBe(true)
    await app.user.keyboard('{Enter}')

    await move(app, 'S2, follower', 'Time out S2')
    await hasMade(1)
    await waitFor(() =>
      expect(pieces().slice(3)).toEqual(['S2→S1 RequestVote, term 1', 'S2→S3 RequestVote, term 1']),
    )
    expect(app.viewStore.getState().lessonsDone).toEqual([])
    await pressWhenFree(app, 'Deliver everything (2)')
    await sees('Solved. The first server to ask usually wins')
    expect(stepRow()).toBe('Undo | Start again | Show a solution | Next lesson')
    await waitFor(() => expect(app.viewStore.getState().lessonsDone).toEqual(['elect-s2']))
    expect(controls('Your solution')[0]?.getAttribute('href')).toBe(
      `${location.origin}/${solutionLink('elect-s2', 't2 d21 d23 d12 d32 d21 d23 d12 d32'.split(' '))}`,
    )
    await app.press('Next lesson')
    await arrivesAt('#/learn/terms')
  })

  it('counts two leaders of one term in turn', async () => {
    const app = await openSlides('#/learn/forget-vote')
    await app.press('Skip the prediction')
    await move(app, 'S1, leader', 'Crash S1')
    await pressWhenFree(app, 'Restart S1')
    await move(app, 'S3, follower', 'Time out S3')
    await pressWhenFree(app, 'Deliver everything (2)')
    await sees('Solved.')
    expect(controls('Your solution')[0]?.getAttribute('href')).toContain(
      'moves=c1-r1-t3-d31-d32-d13&',
    )
  })

  it('is not solved by a moment that “Deliver everything” only passes', async () => {
    const app = await openSlides('#/learn/stored-everywhere')
    await move(app, 'S1, leader', 'Put to S1')
    await pressWhenFree(app, 'Deliver everything (2)')
    await waitFor(() => expect(find('#log-S1-2').getAttribute('aria-label')).toContain('applied'))
    await waitFor(() => expect(pieces()).toHaveLength(3))
    await sees('You went past the goal.')
    await app.press('Undo')
    await move(app, 'S1→S2 AppendEntries with entry 2, term 1', 'Deliver S1→S2')
    await hasMade(2)
    expect(app.viewStore.getState().lessonsDone).toEqual([])
    await move(app, 'S1→S3 AppendEntries with entry 2, term 1', 'Deliver S1→S3')
    await sees('Solved.')
  })

  it('goes back from a dead end to just before the goal that was passed', async () => {
    const lines = [
      'cluster S1 S2 S3',
      'goal "One vote" S2.term == 1 and S3.term == 0',
      'lost "S1 leads." leaders == 1',
      'timeout S1',
      'say "Begin."',
      'deliver RV S1>S2',
      'say "Done."',
    ]
    const app = await openSlides(scenarioLink(lines.join('\n')))
    await pressWhenFree(app, 'Deliver everything (2)')
    await sees('You went past the goal. S1 leads.')
    await app.press('Go back')
    await move(app, 'S1→S2 RequestVote, term 1', 'Deliver S1→S2')
    await sees('Solved.')
  })

  it('keeps its moves for the next visit, also those of a solution, until the learner starts again', async () => {
    let app = await openSlides('#/learn/elect-s2')
    async function comesBackTo(moves: number): Promise<void> {
      app.close()
      app = await openSlides('#/learn/elect-s2')
      await sees('Time is paused.')
      await hasMade(moves)
    }
    await move(app, 'S3, follower', 'Crash S3')
    await hasMade(1)
    await comesBackTo(1)
    await app.press('Start again')
    await hasMade(0)
    await comesBackTo(0)
    await move(app, 'S2, follower', 'Time out S2')
    await pressWhenFree(app, 'Deliver everything (2)')
    await waitFor(() => expect(app.viewStore.getState().lessonsDone).toEqual(['elect-s2']))
    app.close()
    await openSlides('#/learn/elect-s2')
    await sees('Your solution')
  })

  it('shows the kept moves in a history entry that has earlier ones', async () => {
    await openSlides('#/learn/figure-2')
    const moves = ['S1', 'S3'].map(
      (id) => ({ type: 'timeout', server: serverId(id), timer: 'election' }) as const,
    )
    const stored = openStored(storageKeys.puzzleMoves)
    stored.write('elect-s2', moves)
    const place = '#/learn/elect-s2'
    history.pushState({ place, moves: moves.slice(0, 1) }, '', place)
    dispatchEvent(new Event('popstate'))
    await hasMade(2)
    expect(stored.read('elect-s2')).toEqual(moves)
  })

  it('doesn’t count a vote for a leader that has not received it', async () => {
    const app = await openSlides('#/learn/many-votes')
    await app.press('Skip the prediction')
    await move(app, 'S1, follower', 'Time out S1')
    await move(app, 'S2, follower', 'Time out S2')
    for (const link of ['S1→S2', 'S1→S3', 'S2→S1', 'S2→S3', 'S2→S1', 'S3→S1', 'S1→S2']) {
      await waitFor(() => expect(pieces()[3]).toMatch(link))
      await move(app, pieces()[3] ?? '', `Deliver ${link}`)
    }
    await sees('Solved.')
    const label = () => find('button[data-server=S2]').getAttribute('aria-label')
    await waitFor(() => expect(label()).toContain('leader'))
    expect(label()).toContain('won with 2 of 3')
  })

  it('marks what the last move has changed in the logs', async () => {
    const app = await openSlides('#/learn/lost-write')
    const marks = () => textsOf('td [data-mark]')
    await hasMade(0)
    expect(marks()).toEqual([])
    await pressWhenFree(app, 'Deliver everything (2)')
    await waitFor(() => expect(marks()).toEqual(['term 1 x=7', 'term 1 x=7', 'term 1 x=7']))
    await app.press('Undo')
    await hasMade(0)
    expect(marks()).toEqual([])
  })

  it('keeps showing an applied entry that was replaced, and doesn’t call the new one applied', async () => {
    const app = await openSlides('#/learn/whole-log')
    const label = () => find('#log-S1-2').getAttribute('aria-label')
    await app.press('Skip the prediction')
    await sees('Time is paused.')
    await pressWhenFree(app, 'Deliver everything (1)')
    await waitFor(() => expect(pieces()).toHaveLength(3))
    await move(app, 'S1, leader', 'Put to S1')
    await waitFor(() => expect(label()).toContain('put x=2, applied'))
    await move(app, pieces().find((piece) => piece.startsWith('S1→S2')) ?? '', 'Drop S1→S2')
    await move(app, 'S3, follower', 'Time out S3')
    await hasMade(4)
    await pressWhenFree(app, `Deliver everything (${pieces().length - 3})`)
    await waitFor(() => expect(pieces()).toHaveLength(3))
    await move(app, 'S2, follower', 'Crash S2')
    await hasMade(6)
    expect(label()).toBe('S1, index 2, term 1, put y=7, S1 has applied another entry here')
    expect(textsOf('[data-aside=S1]')).toEqual(['term 2 x=2 applied at index 2'])
  })

  it('says why it is lost, takes back only the message that lost it, and starts again', async () => {
    const app = await openSlides('#/learn/vote-back')
    await app.press('Skip the prediction')
    await move(app, 'S1→S4 RequestVote, term 1', 'Deliver S1→S4')
    await hasMade(1)
    await app.user.selectOptions(find('select'), 'S3→S2 RequestVote, term 1')
    await sees('S3 asks S2 for its vote in term 1. S2 would refuse')
    expect(all('[aria-label="Selected message"]')).toEqual([])
    expect(textOf()).not.toMatch(/up-to-date|lastLog/u)
    await pressWhenFree(app, 'Deliver S3→S2')
    await sees('The goal can no longer be reached. S3’s only request is gone')
    expect(find('[data-solved]').dataset['solved']).toBe('false')
    expect(app.viewStore.getState().lessonsDone).toEqual([])
    await sees('The mistake may be an earlier one. If going back doesn’t help, start again.')
    await app.press('Go back')
    await waitFor(() =>
      expect(pieces().slice(5)).toEqual([
        'S1→S5 RequestVote, term 1',
        'S3→S2 RequestVote, term 1',
        'S4→S1 vote, term 1',
      ]),
    )
    expect(app.viewStore.getState().selection).toBeNull()
    await waitFor(() =>
      expect(app.viewStore.getState().route).toMatchObject({
        moves: [{ type: 'deliver' }],
      }),
    )
    await app.press('Start again')
    await hasMade(0)
  })

  it('repeats the moves of an earlier release under its rules, until the learner starts again', async () => {
    const app = await openSlides('#/learn/figure-2')
    // Today the leader ignores this request, so there is no vote to deliver.
    const moves = [
      { type: 'timeout', server: 'S2', timer: 'election' },
      { type: 'deliver', message: 'S2.1/2.0+0' },
      { type: 'deliver', message: 'S1.1/2.0+0' },
    ]
    const place = '#/learn/no-refusal'
    history.pushState({ place, moves }, '', place)
    dispatchEvent(new Event('popstate'))
    await waitFor(() => expect(pieces()).toContain('S2, leader'))
    expect(goal()).toContain('S1 still leads beside a newer leader')
    expect(app.viewStore.getState().route).toMatchObject({ moves })
    await app.press('Start again')
    await app.press('Skip the prediction')
    await hasMade(0)
    await sees('Your goal: Make a write wait')
  })

  it('says what a move would do, and how many are left if its author sets a limit', async () => {
    const puzzle =
      'cluster S1 S2 S3\ngoal "S2 leads." S2.role == leader\npar 2\nmoves 5\nsay "Go."\ntimeout S2\nsettle\nsay "Won."'
    const app = await openSlides(scenarioLink(puzzle))
    await move(app, 'S3, follower', 'Crash S3')
    await sees('You have 4 moves left.')
    await sees('It can be done in 2 moves.')
    await waitFor(() => expect(controls('Time out S3')[0]?.matches(':disabled')).toBe(true))
    await app.user.selectOptions(find('select'), 'S2, follower')
    await sees('If its timer runs')
    expect(textOf(find('select ~ div p'))).toMatchInlineSnapshot(
      `"If its timer runs out: S2 times out; S2 becomes a candidate in term 1 and votes for itself."`,
    )
    await pressWhenFree(app, 'Time out S2')
    await move(app, 'S2→S1 RequestVote, term 1', 'Deliver S2→S1')
    await move(app, 'S1→S2 vote, term 1', 'Deliver S1→S2')
    await sees('Solved. Won.')
    // A puzzle from a link is no part of the course.
    expect(controls('Your solution')).toEqual([])
    expect(app.viewStore.getState().lessonsDone).toEqual([])
  })

  it('gives its hints one by one, and then a solution', async () => {
    const app = await openSlides('#/learn/elect-s2')
    await app.press('Hint')
    expect(goal()).toMatch(
      /Hint: Only a candidate can win\. What turns a follower into a candidate\?$/u,
    )
    await app.press('Another hint')
    expect(goal()).toMatch(
      /Hint: From the start: time out S2\. Then deliver its requests and the replies\.$/u,
    )
    await app.press('Show a solution')
    await says(/^S2’s timer runs out/u)
    expect(stepRow()).toBe('Back | Replay | Next | Solution, 1 of 3')
    await app.press('Next')
    await says(/^S1 and S3 vote for S2/u)
    await app.press('Next')
    await app.press('Finish')
    expect(app.viewStore.getState().lessonsDone).toEqual([])
    await app.press('Try it yourself')
    await hasMade(0)
    await arrivesAt('#/learn/elect-s2')
  })

  it('asks for a prediction before it shows the goal of a “Break it”', async () => {
    const app = await openSlides('#/learn/many-votes')
    await says(/^The change:/u)
    expect(textOf(find('legend', questionForm()))).toBe('What can go wrong now?')
    expect(textOf()).not.toContain('Your goal')
    expect(textsOf('pre > *')).toEqual([
      '- A server votes for at most one candidate in a term.',
      '+ A server votes for every candidate that asks.',
    ])
    expect(textsOf('[aria-label=Method] label')).toEqual(['Promise', 'Who relies', 'Shortest run'])
    await app.user.type(find('[aria-label=Method] input'), 'ask once')
    expect(find('[aria-label=Method] input')).toHaveProperty('value', 'ask once')
    expect(stepRow()).toBe('Skip the prediction')
    await app.press(/^Two servers can lead/u)
    await app.press('Build the run')
    await sees('Your goal: Give one term two leaders.')
  })
})

describe('the learner’s work in a puzzle', () => {
  const attempts = openStored(storageKeys.puzzleMoves)
  const timeout = (id: string) =>
    ({ type: 'timeout', server: serverId(id), timer: 'election' }) as const

  it('includes the rows of the method, for each exercise', async () => {
    const notes = () =>
      [...find('[aria-label=Method]').querySelectorAll('input')].map(({ value }) => value)
    let app = await openSlides('#/learn/many-votes')
    async function comesTo(name: string, expected: readonly string[]): Promise<void> {
      app.close()
      app = await openSlides(`#/learn/${name}`)
      await waitFor(() => expect(notes()).toEqual(expected))
    }
    await says(/^The change:/u)
    await app.user.type(find('[placeholder^=What]'), 'one vote')
    await app.user.type(find('[placeholder^=In]'), 'two ask')
    await comesTo('old-votes', ['', '', ''])
    await comesTo('many-votes', ['one vote', '', 'two ask'])
    await app.user.clear(find('[placeholder^=What]'))
    await comesTo('many-votes', ['', '', 'two ask'])
  })

  async function openSolved(): Promise<OpenedApp> {
    const app = await openSlides('#/learn/elect-s2')
    await move(app, 'S2, follower', 'Time out S2')
    await pressWhenFree(app, 'Deliver everything (2)')
    await sees('Your solution')
    return app
  }

  it('stays on the screen after G, which belongs to the debugger', async () => {
    const app = await openSolved()
    await app.user.keyboard('g')
    await sees('Only the sandbox and the debugger can go to an event by its number.', document.body)
    expect(app.viewStore.getState().route.page).toBe('lesson')
  })

  it.each([
    ['{ArrowLeft}', 'You are looking at another moment.'],
    ['{Home}', 'Your moves are kept'],
  ])('outlasts %s in Inspect, and is shown again afterwards', async (key, note) => {
    const app = await openSolved()
    await app.press('Inspect')
    await app.user.keyboard(key)
    await sees(note)
    expect(stepRow()).toBe('(Undo) | Start again | Resume puzzle')
    expect(attempts.read('elect-s2')).toHaveLength(9)
    await app.press('Stop inspecting')
    await sees('Your solution')
  })

  it('outlasts the course’s solution, also in a visit that begins there', async () => {
    let app = await openSolved()
    await app.press('Show a solution')
    await says(/^S2’s timer runs out/u)
    app.close()
    app = await openSlides('#/learn/elect-s2/2')
    await says(/^S2’s timer runs out/u)
    await app.press('Back')
    await sees('Your solution')
  })

  it('is one press away from any step of the course’s solution', async () => {
    attempts.write('elect-s2', [timeout('S1')])
    const app = await openSlides('#/learn/elect-s2/3')
    await says(/^The first server to ask/u)
    expect(stepRow()).toContain('Resume puzzle')
    await app.press('Resume puzzle')
    await hasMade(1)
  })

  it('is no longer announced as solved on the next page', async () => {
    await openSolved()
    await waitFor(() => expect(spokenStore.getState().text).toContain('Solved.'))
    history.pushState(null, '', solutionLink('elect-s2', ['t2']).slice(0, -2))
    dispatchEvent(new Event('popstate'))
    await sees('This solution can’t be checked')
    expect(spokenStore.getState().text).not.toContain('Solved.')
  })

  it('has the last solution beside a new attempt, whose moves may come from keys', async () => {
    let app = await openSolved()
    await app.press('Start again')
    await sees('Show your last solution')
    await app.user.keyboard('3c')
    await hasMade(1)
    app.close()
    app = await openSlides('#/learn/elect-s2')
    await app.press('Show your last solution')
    await sees('Your solution')
    await app.press('Resume puzzle')
    await hasMade(1)
    expect(attempts.read('elect-s2')).toMatchObject([{ type: 'crash', server: 'S3' }])
  })

  it('includes the moves that are made by stepping', async () => {
    const app = await openSlides('#/learn/elect-s2')
    await move(app, 'S2, follower', 'Time out S2')
    await hasMade(1)
    await app.cluster.move('nextStep')
    await sees('Solved.')
    expect(stepRow()).toContain('Next lesson')
    for (let i = 0; i < 3; i++) await app.cluster.move('nextStep')
    await sees('You have let time run')
    app.close()
    await openSlides('#/learn/elect-s2')
    await sees('Solved.')
    expect(stepRow()).toContain('Next lesson')
  })

  it('shows a last solution of many short steps as a solution, and not as one long step', async () => {
    const app = await openSlides('#/learn/elect-s2')
    await sees('Time is paused.')
    for (let steps = 1; steps <= 11; steps++) {
      await app.cluster.request({ type: 'advance', ms: 1 })
      await waitFor(() => expect(attempts.read('elect-s2')).toHaveLength(steps))
    }
    await move(app, 'S2, follower', 'Time out S2')
    await pressWhenFree(app, 'Deliver everything (2)')
    await sees('Solved.')
    await app.press('Start again')
    await app.press('Show your last solution')
    await sees('This is your last solution.')
  })

  it('leaves out a step in which the servers run on for long', async () => {
    const app = await openSlides('#/learn/many-votes')
    await app.press('Skip the prediction')
    await move(app, 'S2, follower', 'Time out S2')
    await pressWhenFree(app, 'Deliver everything (2)')
    await waitFor(() => expect(attempts.read('many-votes')).toHaveLength(9))
    await app.cluster.move('nextStep')
    await sees('You have let time run')
    expect(attempts.read('many-votes')).toHaveLength(9)
  })

  it('loses one press to Undo, whether that delivered one message or all', async () => {
    const app = await openSlides('#/learn/elect-s2')
    const hasKept = (length: number) =>
      waitFor(() => expect(attempts.read('elect-s2')).toHaveLength(length))
    await move(app, 'S1, follower', 'Time out S1')
    await move(app, 'S1→S2 RequestVote, term 1', 'Deliver S1→S2')
    await hasKept(2)
    await move(app, 'S1→S3 RequestVote, term 1', 'Deliver S1→S3')
    await hasKept(3)
    await pressWhenFree(app, 'Deliver everything (2)')
    await hasKept(9)
    await app.press('Undo')
    await hasKept(3)
    await app.press('Undo')
    await hasKept(2)
  })

  it('goes on while a script’s write waits for its answer', async () => {
    const app = await openSlides('#/learn/elect-s2')
    await sees('Time is paused.')
    const put = { type: 'put', key: 'x', value: '1', server: null, mode: null, as: null } as const
    app.cluster.request(put).catch(() => {})
    await move(app, 'S3, follower', 'Time out S3')
    await hasMade(2)
  })

  it('includes a move that is undone and made again', async () => {
    const app = await openSolved()
    await app.press('Undo')
    await waitFor(() => expect(attempts.read('elect-s2')).toHaveLength(1))
    await move(app, 'S2→S1 RequestVote, term 1', 'Deliver S2→S1')
    await waitFor(() => expect(attempts.read('elect-s2')).toHaveLength(2))
  })

  /** Makes one move, and presses a second one, whose timer is still running out. */
  async function openInMotion(): Promise<OpenedApp> {
    const app = await openApp('#/learn/elect-s2')
    await move(app, 'S1, follower', 'Crash S1')
    await hasMade(1)
    const held = vi.spyOn(MotionClock.prototype, 'runOut')
    onTestFinished(() => held.mockRestore())
    held.mockImplementation(() => new Promise((resolve) => (endMotion = resolve)))
    await move(app, 'S3, follower', 'Time out S3')
    return app
  }
  let endMotion = (): void => {}

  it('loses only the waiting move to Undo during a motion', async () => {
    const app = await openInMotion()
    await app.press('Undo')
    endMotion()
    await move(app, 'S2, follower', 'Crash S2')
    await waitFor(() =>
      expect(attempts.read('elect-s2')).toMatchObject([{ server: 'S1' }, { server: 'S2' }]),
    )
  })

  it('includes the waiting move if the learner looks back during a motion', async () => {
    const app = await openInMotion()
    await app.user.keyboard('{ArrowLeft}')
    endMotion()
    await sees('You are looking at another moment.')
    expect(attempts.read('elect-s2')).toMatchObject([{ server: 'S1' }, { server: 'S3' }])
    await hasMade(1)
  })

  it('stays as it is if a move is made in the last solution', async () => {
    const app = await openSolved()
    await app.press('Start again')
    await move(app, 'S1, follower', 'Time out S1')
    await hasMade(1)
    await app.press('Show your last solution')
    await sees('This is your last solution.')
    await app.user.keyboard('3c')
    await app.cluster.request(timeout('S1'))
    await app.press('Resume puzzle')
    await hasMade(1)
    expect(attempts.read('elect-s2')).toEqual([timeout('S1')])
    expect(openStored(storageKeys.puzzleSolution).read('elect-s2')).toHaveLength(9)
  })

  it.each([
    ['all of them possible', ['S1', 'S3', 'S1']],
    ['up to a refused one', ['S1', 'S3', 'S1', 'S9']],
  ])('is shown move by move with the arrow keys, %s', async (_, servers) => {
    attempts.write('elect-s2', servers.map(timeout))
    const app = await openSlides('#/learn/elect-s2')
    await hasMade(3)
    for (const [i, moves] of [2, 1, 0, 1, 2, 3].entries()) {
      await app.user.keyboard(i < 3 ? '{ArrowLeft}' : '{ArrowRight}')
      await hasMade(moves)
      expect(stepRow()).toContain(moves < 3 ? 'Resume puzzle' : 'Hint')
    }
    expect(attempts.read('elect-s2')).toEqual(servers.map(timeout))
  })

  it('comes from the history entry if the storage was too full for it', async () => {
    attempts.write('elect-s2', [timeout('S1')])
    const app = await openSlides('#/learn/elect-s2')
    await hasMade(1)
    const full = vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
      throw new DOMException('Full', 'QuotaExceededError')
    })
    onTestFinished(() => full.mockRestore())
    await move(app, 'S3, follower', 'Time out S3')
    await hasMade(2)
    const entry: unknown = history.state
    app.close()
    await openSlides('#/learn/figure-2')
    history.pushState(entry, '', '#/learn/elect-s2')
    dispatchEvent(new Event('popstate'))
    await hasMade(2)
    expect(attempts.read('elect-s2')).toEqual([timeout('S1')])
  })

  it('goes on from the moves of another tab', async () => {
    const app = await openSlides('#/learn/elect-s2')
    await sees('Time is paused.')
    attempts.write('elect-s2', [timeout('S1')])
    dispatchEvent(
      new StorageEvent('storage', { key: 'raft-moves/elect-s2', storageArea: localStorage }),
    )
    await hasMade(1)
    await move(app, 'S3, follower', 'Time out S3')
    await hasMade(2)
    expect(attempts.read('elect-s2')).toEqual([timeout('S1'), timeout('S3')])
  })

  it('follows a tab of an earlier release to the puzzle that its moves need', async () => {
    const moves = [
      timeout('S2'),
      { type: 'deliver', message: 'S2.1/2.0+0' },
      { type: 'deliver', message: 'S1.1/2.0+0' },
    ]
    attempts.write('no-refusal', [timeout('S2')])
    await openSlides('#/learn/no-refusal')
    await hasMade(1)
    expect(goal()).toContain('Make a write wait')
    localStorage.setItem('raft-moves/no-refusal', JSON.stringify(moves))
    dispatchEvent(
      new StorageEvent('storage', { key: 'raft-moves/no-refusal', storageArea: localStorage }),
    )
    await waitFor(() => expect(pieces()).toContain('S2, leader'))
    expect(goal()).toContain('S1 still leads beside a newer leader')
  })

  it('stays stored if a move is refused, under today’s goal', async () => {
    const app = await openSlides('#/learn/figure-2')
    attempts.write('no-refusal', [timeout('S2'), timeout('S9')])
    app.close()
    await openSlides('#/learn/no-refusal')
    await sees('One of your earlier moves is no longer possible')
    await sees('Your goal: Make a write wait')
    expect(attempts.read('no-refusal')).toHaveLength(2)
  })
})

describe('the link of a solution', () => {
  const roleOfS2 = () => find('button[data-server=S2]').dataset['role']

  it('replays its moves, and shows the servers after each', async () => {
    const app = await openSlides(solutionLink('elect-s2', ['t2', 'd21', 'd12']))
    await sees('Moves for “Make S2 the leader”')
    expect(textOf(find('[data-solved=true]'))).toBe('Solved.')
    expect(textOf(find('[data-solved] + p'))).toMatch(
      /^Three servers have just started.* The goal: Make S2 the leader\.$/u,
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

  it('says so if it reaches only the goal of an earlier release', async () => {
    await openSlides(solutionLink('no-refusal', 't2 d23 d32 x21 x21 p1 d23 d12 d13 d32'.split(' ')))
    await sees('Solved, with the goal that this puzzle had in an earlier release.')
    await sees('The goal: S1 still leads beside a newer leader')
  })

  it('does not pass moves that end too early', async () => {
    await openSlides(solutionLink('elect-s2', ['t2']))
    await sees('Moves for')
    expect(textOf(find('[data-solved=false]'))).toBe('Not solved. The moves end before the goal.')
  })

  it('draws an applied entry that was overwritten, as the board does', async () => {
    const moves = 'd13 d31 p1 x12 t3 d13 d31 d32 d31 d13 d23 d31 d32 d13 d23 d31 d32 d13 d23'
    await openSlides(solutionLink('whole-log', moves.split(' ')))
    await sees('y=7', await waitFor(() => find('section[data-form]')))
    expect(textsOf('[data-aside=S1]')).toEqual(['term 2 x=2 applied at index 2'])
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
