import { expect, it } from 'vitest'

import sample from '../../judge/trace-run/sample.jsonl?raw'
import { replaceGlobal } from '../../../ui/app/testing/browser-outputs'
import { openApp, sees, textOf, waitFor } from '../../../ui/app/testing/open-app'
import {
  all,
  attributesOf,
  becomes,
  one,
  seesTexts,
  textsOf,
} from '../../../ui/app/testing/read-page'

const boxes = () => all('textarea').map((box) => (box as HTMLTextAreaElement).value)

it('Check has a sample of a trace', async () => {
  const app = await openApp('#/check')
  await app.press('Try a sample trace')
  await sees('n1 votes for n3 in term 2, after voting for n2')
})

it('Check has a sample of a history', async () => {
  const app = await openApp('#/check')
  await app.press('Try a sample history')
  await sees(
    'process 2 read register=1 (line 10) after process 0 read register=2',
    await one('[aria-label=History]'),
  )
})

it.each([
  [
    '{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read, :value nil}',
    /1 call: 1 succeeded/u,
  ],
  ['{"ev":"start","nodes":["a","b","c"]}\n{"ev":"crash","node":"a"}', /a crashes/u],
  ['Dear diary', /Cannot be judged/u],
])('Check reads the pasted text %j', async (text, verdict) => {
  const { user, press } = await openApp('#/check')
  await user.click(await one('textarea'))
  await user.paste(text)
  await press('Check the text')
  await waitFor(() => expect(textOf()).toMatch(verdict))
})

it.each([
  [
    'history',
    '[{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read, :value nil',
  ],
  ['trace', '{"ev":"start","nodes":"abc"}'],
])('a pasted %s is still in its box after an error, and after Back', async (_, text) => {
  const { user, press } = await openApp('#/check')
  await user.click(await one('textarea'))
  await user.paste(text)
  await press('Check the text')
  await one('main [role=alert]')
  await becomes(boxes, [text])
  history.back()
  await seesTexts('main [role=alert]', [])
  await becomes(boxes, [text])
})

it('a text that is not yet checked is still in its box in a new tab', async () => {
  const app = await openApp('#/check')
  await app.user.type(await one('textarea'), 'half a trace')
  app.close()
  sessionStorage.clear()
  await openApp(null)
  await becomes(boxes, ['half a trace'])
})

it('a mapping that is not yet applied stays with its trace in a new tab', async () => {
  replaceGlobal('fetch', async () => new Response(sample.replaceAll('voteGranted', 'xyz')))
  const app = await openApp('#/trace?file=a.jsonl')
  await sees('Replace each <placeholder>.')
  await app.user.clear(await one('textarea'))
  expect(textOf()).not.toContain('Replace each')
  await app.user.paste('{"voteGranted": xyz')
  app.close()
  sessionStorage.clear()

  const other = await openApp('#/trace?file=b.jsonl')
  await becomes(boxes, [expect.stringContaining('<xyz>')])
  other.close()

  await openApp('#/trace?file=a.jsonl')
  await becomes(boxes, ['{"voteGranted": xyz'])
})

it('Share does not take a pasted text for a file', async () => {
  const { user, press, viewStore } = await openApp('#/check')
  await user.click(await one('textarea'))
  await user.paste(sample)
  await press('Check the text')
  await sees('n1 votes for n3')
  viewStore.setState({ dialog: 'share' })
  await sees('Send the file or the text that you pasted.')
})

const readsSeven = [
  { process: 0, type: 'invoke', f: 'read', value: null },
  { process: 0, type: 'ok', f: 'read', value: 7 },
]
  .map((line) => JSON.stringify(line))
  .join('\n')
const verdicts = () => attributesOf('[aria-label=History] [data-verdict]', 'data-verdict')

it('a history is judged again with the first value that the user gives', async () => {
  const { user } = await openApp('#/check')
  await user.upload(await one('[aria-label="File to check"]'), new File([readsSeven], 'a.jsonl'))
  await becomes(verdicts, ['illegal'])
  await user.type(await one('form input'), '7{Enter}')
  await becomes(verdicts, ['linearizable'])
  expect(textsOf('[aria-label=Operations] p')[0]).toMatch(
    /^1 call: 1 succeeded, 0 failed, 0 unknown\. Checked in this browser\./u,
  )
})

// The command `open` prints the first address.
it.each(['#/run?file=runs/a.jsonl', '#/trace?file=runs/a.jsonl'])(
  'a history at %s opens on Check',
  async (address) => {
    replaceGlobal('fetch', async () => new Response(readsSeven))
    await openApp(address)
    await becomes(verdicts, ['illegal'])
    await seesTexts('h1', ['a.jsonl'])
    expect(location.hash).toMatch(/^#\/trace/u)
  },
)

it('a history is presented from one P to the next', async () => {
  const { user } = await openApp('#/check')
  await user.upload(await one('[aria-label="File to check"]'), new File([readsSeven], 'a.jsonl'))
  await becomes(verdicts, ['illegal'])
  const presented = () => attributesOf('[data-presenting=true] [data-verdict]', 'data-verdict')
  await user.click(await one('h1'))
  await user.keyboard('p')
  await becomes(presented, ['illegal'])
  await user.keyboard('p')
  await becomes(presented, [])
  expect(verdicts()).toEqual(['illegal'])
})

it('a scenario that is chosen on Check opens as a dropped one does', async () => {
  const { user, viewStore } = await openApp('#/check')
  const file = new File(['cluster S1 S2 S3\ntimeout S1'], 'a.raft')
  await user.upload(await one('[aria-label="File to check"]'), file)
  await becomes(() => viewStore.getState().route.page, 'debug')
})

it('a file that is named as a history is refused as one', async () => {
  const { user } = await openApp('#/check')
  await user.upload(await one('[aria-label="File to check"]'), new File(['Dear diary'], 'a.edn'))
  expect((await one('main [role=alert]')).textContent).toMatch(/history/u)
})
