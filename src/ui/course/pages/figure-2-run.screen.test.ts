import { expect, it, vi } from 'vitest'

import { openApp, sees, textOf, waitFor } from '../../app/testing/open-app'
import { all, arrivesAt, find } from '../../app/testing/read-page'
import { clickStep, says } from '../../app/testing/slides'
import { MotionClock } from '../../player/motion-clock'

const showsLeaders = (count: number) =>
  waitFor(() => expect(all('[data-server][data-role=leader]')).toHaveLength(count))

it('a run opens at its beginning, ends in its damage, and leads back to its line', async () => {
  const app = await openApp('#/learn/figure-2/candidate-term/run')
  await sees('S1 becomes a candidate, but stays in term 0.')
  expect(textOf()).not.toContain('Election Safety')
  for (const step of [2, 3, 4]) {
    await app.press('Next')
    await arrivesAt(`#/learn/figure-2/candidate-term/run/${step}`)
  }
  await showsLeaders(2)
  await sees('Election Safety breaks.')
  find('[data-sentence]').focus()
  await app.user.keyboard('{Enter}{PageDown}')
  expect(app.viewStore.getState().route.page).toBe('figure2Run')
  await app.press('Back')
  await showsLeaders(1)
  await app.press('Next')
  await app.press('Finish')
  await sees('Figure 2: all of Raft on one page')
  expect(textOf(find('li[aria-current]'))).toContain('Begins by adding 1 to currentTerm.')
  expect(app.requests).toEqual([])
})

it('a step can be paused and continued', async () => {
  const setPaused = vi.spyOn(MotionClock.prototype, 'setPaused')
  const app = await openApp('#/learn/figure-2/candidate-term/run/4')
  await says(/./u)
  await app.press('Replay')
  await app.press('Pause')
  expect(setPaused.mock.calls.at(-1)).toEqual([true])
  await app.press('Continue')
  await waitFor(() => find('[aria-label=Replay]'))
  await showsLeaders(2)
})

it('a run has a lesson’s keys and timeline, and leaves the page’s servers alone', async () => {
  const app = await openApp('#/learn/figure-2/candidate-term/run')
  await sees('1 of 4')
  await app.user.keyboard('{End}')
  await arrivesAt('#/learn/figure-2/candidate-term/run/4')
  await showsLeaders(2)
  await app.user.keyboard('{PageUp}')
  await showsLeaders(1)
  clickStep(1)
  await sees('1 of 4')
  await showsLeaders(0)
  await app.user.keyboard('1c')
  expect(app.requests).toEqual([])
})

it('a step beyond the end is the last step', async () => {
  await openApp('#/learn/figure-2/match-index/run/99')
  await sees('3 of 3')
  await sees('Nothing breaks.')
})

it.each(['leader-id', 'constructor'])('says that %s has no run', async (id) => {
  await openApp(`#/learn/figure-2/${id}/run`)
  await sees(`Figure 2 has no run “${id}”.`)
})

it('the figure has no verdict on the servers that an exercise has left behind', async () => {
  await openApp('#/learn/figure-2', {
    scenario: 'cluster S1 S2 S3\nopt oneVotePerTerm=false\ntimeout S1 S3\nsettle',
  })
  await sees('Figure 2: all of Raft on one page')
  expect(all('[aria-label=Verdicts], [role=alert]')).toEqual([])
})

it('a message’s card doesn’t predict the answer of a changed server', async () => {
  const app = await openApp('#/learn/figure-2/append-older-term/run/2')
  await app.user.click(await waitFor(() => find('[data-message] button')))
  const card = await waitFor(() => find('[aria-label="Selected message"]'))
  expect(textOf(card)).toContain('prevLogTerm')
  expect(textOf(card)).not.toContain('would')
})

it('a step about a message’s fields shows them, without a correct server’s check', async () => {
  await openApp('#/learn/figure-2/prev-log/run/2')
  const card = await waitFor(() => find('section[aria-label="The message"]'))
  expect(textOf(card)).toMatch(/prevLogTerm\s*2/u)
  expect(all('[data-good]', card)).toEqual([])
})

it.each([
  ['send-entries/run/3', 'B', 'waiting', 'waits for S1'],
  ['on-success/run/2', 'A', 'waiting', 'waits for S1'],
  ['on-success/run/3', 'A', 'done', 'done, index 1'],
  ['client-command/run/3', 'A', 'replaced', 'done, but lost'],
  ['log/run/4', 'A', 'replaced', 'done, but lost'],
  ['last-applied/run/4', 'B', 'wrong', 'no x, wrong'],
])('in %s, the card of client %s is %s', async (address, client, state, words) => {
  await openApp(`#/learn/figure-2/${address}`)
  const card = await waitFor(() => find(`[data-client=${client}][data-state=${state}]`))
  expect(textOf(card)).toContain(words)
})
