import { expectStillsToTurn } from './pages/stills'
import { test } from './pages/test'
import { TwoVisits, type Visit } from './pages/translation'

/** The page loads anew at this address, so a lesson's still is translated before the app arrives. */
const course = './?speed=0&cluster=course'

async function next({ learn }: Visit): Promise<void> {
  await learn.expectStep('')
  await learn.next.press('Enter')
}

const search =
  (action: string) =>
  async ({ view }: Visit) => {
    await view.button('Menu').press('Control+k')
    await view.wanted.fill(action)
    await view.wanted.press('Enter')
  }

test.use({ visitor: 'new' })

test('a translated visit says what an English one says, on every page', async ({
  page,
  elsewhere,
}) => {
  const visits = await TwoVisits.begin(page, elsewhere.page)

  await test.step('the first page, and a demo with a “what if”', async () => {
    await visits.open('./?speed=0', 'Crash the leader')
    // A new cluster, because the servers of the first page may have got further in one visit than in the other.
    await visits.open('./?speed=0&cluster=demo#/demo/split-vote', 'what if two of them end')
    await visits.press('PageDown', 'No leader sends heartbeats')
    await visits.press('PageDown', 'Both run out.')
    await visits.both(({ view }) => view.whatIfCrashes('S3'), 'S3 crashes')
  })

  await test.step('the sandbox, its panels and its dialogs', async () => {
    await visits.both(({ view }) => view.act('More', 'The whole run in detail'), 'Breakpoints')
    await visits.both(({ view }) => view.command('put colour purple'), 'colour=purple')
    await visits.both(({ view }) => view.server('S1').press('Enter'), 'currentTerm')
    await visits.expectUntranslated('colour', 'purple', 'currentTerm')
    await visits.both(search('Debug: next events'), 'Next')
    await visits.both(search('Debug: branches'), 'Reset to start')
    await visits.both(({ debug }) => debug.rename('fork 1', 'my lecture'), 'my lecture')
    await visits.both(search('View: compare branches'), 'Events of both branches')
    await visits.expectUntranslated('my lecture')
    await visits.both(search('Help and keys'), 'More keys')
    await visits.expectUntranslated('Page Down')
  })

  await test.step('the course', async () => {
    await visits.open(`${course}#/learn/in-15-minutes`, 'These five circles are servers')
    await visits.both(next, 'Client A is a program')
    await visits.both(next, 'Every server keeps a copy')
    await visits.open(`${course}#/learn/next-index/success`, 'What will S1 note for S3?')
    await visits.both(({ learn }) => learn.answer('nextIndex 3, matchIndex 0').click(), 'Right.')
    await visits.expectUntranslated('nextIndex', 'matchIndex')
    await visits.both(next, 'S3 refuses, so S1 lowers')
    await visits.open(`${course}#/learn/elect-s2`, 'Make S2 the leader.')
    await visits.both(({ view }) => view.server('S2').click(), 'Time out')
    await visits.both(({ learn }) => learn.act('Time out S2').click(), '1 of 3 votes')
    await visits.open(`${course}#/learn/test-1/2`, 'Look at each server’s term and vote.')
    await visits.both(({ learn }) => learn.answer('Check').click(), 'Nothing is marked yet.')
    await visits.both(async ({ learn }) => {
      await learn.answer('S1').click()
      await learn.answer('Check').click()
    }, 'be marked')
    await visits.open(`${course}#/learn/figure-2`, 'all of Raft on one page')
    await visits.expectUntranslated('commitIndex', 'AppendEntries')
  })

  await test.step('Check and the workshop', async () => {
    await visits.open(`${course}#/trace/sample`, 'Forbidden')
    await visits.press('Home', 'Forbidden')
    await visits.open(`${course}#/learn/workshop/a-generous-voter`, 'Forbidden')
    await visits.press('ArrowLeft', 'in move')
  })

  await expectStillsToTurn(elsewhere.page, './?speed=0&cluster=stills')

  await test.step('a frame', async () => {
    await visits.open('./?embed#/learn/in-15-minutes', 'These five circles are servers')
    await visits.both(next, 'Client A is a program')
  })
})
