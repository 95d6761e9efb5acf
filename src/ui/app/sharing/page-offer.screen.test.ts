import { expect, it } from 'vitest'

import { scenarioLink } from '../../../playground/sharing/scenario-link'
import { openLink } from '../../../playground/sharing/read-run-link'
import { navigate } from '../../../playground/store/navigate'
import { editScenario } from '../../../playground/store/scenario-store'
import { parseRoute, type PageName } from '../../../route'
import { controls, openApp, sees, textOf, waitFor } from '../testing/open-app'
import { all, becomes, one } from '../testing/read-page'
import { shortLesson } from '../testing/slides'

const sandbox = 'cluster S1 S2 S3\ntimeout S2\nsettle\nput A private=42 @S2\nsettle'

/** A run, the fragment of another link, or nothing. */
type Shared = 'the sandbox' | 'another run' | `#${string}` | 'nothing'

/** A text of the page, the address, and what Share gives there if that is not the address itself. */
type Row = readonly [text: string, address: string, shared?: Shared]

const pages: Readonly<Record<PageName, readonly Row[]>> = {
  sandbox: [['private=42', '#/sandbox', 'the sandbox']],
  debug: [
    ['Branches', '#/debug/branches', 'the sandbox'],
    ['An election', '#/demo/election', 'another run'],
  ],
  intro: [['Raft keeps servers in agreement', '#/intro']],
  lessons: [['Learn how Raft works', '#/learn']],
  lesson: [['One server', '#/learn/one-server/log']],
  demos: [['An election', '#/demos']],
  wholeCourse: [['One server', '#/learn/all']],
  figure2: [['Figure 2', '#/learn/figure-2/commit-rule']],
  figure2Run: [['What breaks?', '#/learn/figure-2/commit-rule/run/2']],
  solution: [['solution', '#/learn/solution?x=1']],
  exam: [['The final test', '#/learn/test-b5/end', '#/learn/test-b5']],
  edit: [['Edit a lesson', '#/edit', scenarioLink(shortLesson) as Shared]],
  lab: [['Two tools', '#/lab']],
  workshop: [
    ['Write your own Raft', '#/learn/workshop'],
    ['stored in another browser', '#/learn/workshop/election/gone', '#/learn/workshop'],
  ],
  trace: [
    ['Check', '#/check'],
    ['n1 votes for n3', '#/trace/sample'],
    ['not stored here', '#/trace/mine', 'nothing'],
  ],
  link: [['could not be opened', '#/run?v=1&d=', 'nothing']],
}

async function sharedBy(dialog: HTMLElement): Promise<string> {
  await sees(/The link (opens|contains)|nothing to share|no link can/u, dialog)
  if (!textOf(dialog).includes('The link')) return 'nothing'
  const { hash } = new URL(((await one('dialog input[readonly]')) as HTMLInputElement).value)
  const opened = await openLink(hash)
  if (opened === null) return hash
  return JSON.stringify(opened).includes('private') ? 'the sandbox' : 'another run'
}

const rows = Object.entries(pages).flatMap(([page, own]) =>
  own.map(([text, address, shared = address]) => ({ page, text, address, shared })),
)

it.each(rows)('$address shares what it shows', async ({ page, text, address, shared }) => {
  const app = await openApp('#/sandbox', { scenario: sandbox })
  editScenario(shortLesson)
  await sees('private=42')
  navigate(app.viewStore, parseRoute(address) ?? expect.fail('the address opens a page'))
  await becomes(() => app.viewStore.getState().route.page, page)
  await sees(text)
  const showsRun = shared === 'the sandbox' || shared === 'another run' || page === 'lesson'

  await app.user.keyboard('{Control>}k{/Control}')
  await waitFor(() =>
    expect(controls(/^Share, save and open…/u, all('dialog[open]')[0])).not.toEqual([]),
  )
  const search = await one('dialog[open]')
  expect(controls('Make it a lesson', search).length > 0).toBe(showsRun)
  await app.press(/^Share, save and open…/u, search)
  const dialog = await one('dialog[open][aria-label=Share]')
  expect(await sharedBy(dialog)).toBe(shared)
  expect(controls('Save as a file', dialog).length > 0).toBe(showsRun)
})
