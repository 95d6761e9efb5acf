import { createElement } from 'react'
import { expect, it, onTestFinished } from 'vitest'

import { courseText } from '../../../course/lesson/course-text'
import { findStep, parseLesson } from '../../../deck/lesson'
import { slideScenes } from '../../course/lesson/paper/slide-scenes'
import { sees, textOf } from '../../app/testing/open-app'
import { find, textsOf } from '../../app/testing/read-page'
import { SceneProvider } from '../scene/SceneProvider'
import { SlidePicture } from './SlidePicture'
import styles from './SlidePicture.module.css'
import { specOf } from './picture-spec'
import { showAside } from './aside'

const start = 'cluster S1 S2 S3; timeout S1; settle; put A x=1 @S1'

/** A picture of a lesson as it is drawn for paper. */
async function draw(lines: string, step = 0): Promise<HTMLElement> {
  return drawStep(`${start}; ${lines}`.replaceAll('; ', '\n'), step + 1)
}

async function drawStep(text: string, label: string | number): Promise<HTMLElement> {
  const lesson = parseLesson(text)
  if (!('steps' in lesson)) throw new Error(JSON.stringify(lesson))
  const step = (findStep(lesson, label) ?? expect.fail(`no step ${label}`)) - 1
  const sceneAt = slideScenes(lesson)
  await sceneAt(lesson.steps.length - 1)
  const picture = createElement(SlidePicture, { spec: specOf(lesson, step) })
  const { element, remove } = await showAside(
    styles.file,
    createElement(SceneProvider, { value: (await sceneAt(step)).scene }, picture),
  )
  onTestFinished(remove)
  return element
}

it('draws a message’s card without the ring, and gives no answer away', async () => {
  const card = 'say "Look."; look AE S1>S2; show fields; hide ring'
  await sees(/prevLogIndex.*S2 would store index 1/su, await draw(card))
  const asked = await draw(`${card}; ask "Well?"; right "Yes" "It is."; wrong "No" "It is."`)
  await sees('prevLogIndex', asked)
  expect(textOf(asked)).not.toMatch(/would|Match/u)
})

it.each([
  ['', 'both', undefined],
  ['hide logs', 'both', undefined],
  ['hide ring', 'logs', undefined],
  ['hide ring logs', 'both', undefined],
  ['show fields', 'both', undefined],
  ['show fields history; look AE S1>S2', 'both', 'fields'],
  ['show fields history; look S1', 'both', 'history'],
])('with “%s” draws the view %s and the inset %s', async (lines, view, inset) => {
  await draw(`say "Look."; ${lines}`)
  const picture = document.querySelector<HTMLElement>('[data-slide] [data-view]')
  expect([picture?.dataset['view'], picture?.dataset['inset']]).toEqual([view, inset])
  expect(picture?.querySelector('[data-server][data-role]') !== null).toBe(view !== 'logs')
  expect(textsOf('[data-head]')).toHaveLength(3)
})

it.each([
  ['', ['term 1 x=1'], []],
  ['hide logs', [], ['leader', 'follower', 'follower']],
])('with “%s” the rows have the entries %j and the roles %j', async (lines, entries, roles) => {
  const picture = await draw(`say "Look."; ${lines}`)
  expect(textsOf('td[data-entry]', picture)).toEqual(entries)
  expect(textsOf('td [data-shape]', picture)).toEqual(roles)
})

it.each([
  ['', 'name'],
  ['hide ring', 'term'],
])(
  'with “%s” the head of a log is of the kind “%s”, because terms must stand somewhere',
  async (lines, names) => {
    const picture = await draw(`say "Look."; ${lines}`)
    expect(picture.querySelector('[data-names]')?.getAttribute('data-names')).toBe(names)
  },
)

it('marks a server that the step has restarted, and turns an earlier answer grey', async () => {
  const picture = await draw('settle; crash S2; say "Down."; restart S2; say "Up."', 1)
  expect(textsOf('[data-words=S2] [data-tone=strong]', picture)).toEqual(['restarted,'])
  expect(picture.querySelector<HTMLElement>('[data-client=A]')?.dataset['old']).toBe('true')
})

it.each([
  [0, [], 0],
  [1, ['25 % dropped, 40–120 ms delay between servers'], 3],
  [2, ['25 % dropped, 40–120 ms delay between servers'], 3],
  [3, ['S1 → S2: 50 % dropped, 10 % doubled'], 1],
])('draws the labels of links in step %i', async (step, chips, dashed) => {
  const all = 'say "Sound."; say "Lossy."; label servers loss=25 delay=40-120; say "Still."'
  const picture = await draw(`${all}; say "One."; label servers; label S1>S2 loss=50 dup=10`, step)
  expect([...picture.querySelectorAll('[data-fault]')].map((chip) => chip.textContent)).toEqual(
    chips,
  )
  expect(picture.querySelectorAll('[data-state=lossy]').length).toBe(dashed)
})

const figure8 = courseText('figure-8') ?? ''

it('writes an old entry’s own term inside a message of a later term', async () => {
  const picture = await drawStep(figure8, 'on-a-majority')
  expect(textOf(find('[data-message=AppendEntries]', picture))).toMatch(/term 4.*term 2.*x=cat/u)
})

it.each([
  ['figure-8', 's5-wins', '[data-words=S3]', /voted for\sS5/u],
  ['two-saves', 'two-leaders', '[data-words=S3]', /voted for\sS5/u],
  ['two-saves', 'during-save', '[data-words=S3]', /^saving its vote for\sS1$/u],
  ['sessions', 'second-client', '[data-client=A]', /n=3$/u],
  ['sessions', 'second-client', '[data-client=B]', /n=3$/u],
  ['in-15-minutes', 'committed', '[data-client=A]', /done/u],
  ['remove-server', 'removal-unfinished', '[data-words=S1]', /^not a member$/u],
  ['answer-by-index', 'done', '[data-client=A]', /done, but lost/u],
  ['lost-vote', 'write-lost', '[data-client=A]', /done, but lost/u],
])('draws what the sentence of %s/%s is about', async (name, step, selector, text) => {
  expect(textOf(find(selector, await drawStep(courseText(name) ?? '', step)))).toMatch(text)
})

it.each([
  ['committed', false],
  ['done', true],
])('shows the values of the 15 minutes only once a sentence applies them: %s', async (step, is) => {
  const picture = await drawStep(courseText('in-15-minutes') ?? '', step)
  expect(textOf(picture).includes('values')).toBe(is)
})

it.each([
  ['replaced', 'done, index 2', []],
  ['write-lost', 'done, but lost', ['term 2 x=cat']],
  ['s5-refused', 'done, index 2', []],
])('calls a confirmed write lost only once another is committed: %s', async (step, card, cells) => {
  const picture = await drawStep(figure8, step)
  expect(textOf(find('[data-client=A]', picture))).toContain(card)
  expect(textsOf('[data-mark=lost]', picture)).toEqual(cells)
})

it.each([
  ['copies', 'first-commands', false],
  ['reply-first', 'lost', true],
])('agrees with %s/%s on whether a write is lost', async (lesson, step, isLost) => {
  const picture = await drawStep(courseText(lesson) ?? '', step)
  expect(textOf(find('[data-client=A]', picture)).includes('lost')).toBe(isLost)
})

it('calls only the added server a new voter, even if it alone holds the change', async () => {
  const picture = await drawStep(courseText('membership-2015') ?? '', 'add-s5')
  expect(textOf(find('[data-words=S5]', picture))).toContain('new voter')
  expect(textOf(picture).match(/new voter/gu)).toHaveLength(1)
})

it('shows no term on a disk that keeps none', async () => {
  const picture = await draw('opt rememberTerm=false; crash S3; say "Look."')
  expect(textOf(find('[data-words=S3]', picture))).toContain('term forgotten')
})

it('draws no entry as committed where commitment is hidden', async () => {
  const picture = await drawStep(courseText('majority') ?? '', 'minority')
  expect(textsOf('td[data-entry]', picture)).toContain('x=2')
  expect(textsOf('td [data-committed]', picture)).toEqual([])
})

it.each([
  ['', ['no x=1']],
  ['log=1,3', ['term 1 x=1', 'term 3']],
  ['log=1,3; ask "Well?"; right "Yes" "It is."', ['?', 'term 3']],
])(
  'draws a supposed leader with “%s”, and finds the server in both majorities',
  async (rest, cells) => {
    const picture = await draw(`deliver AE S1>S3; say "Look."; suppose S2 S2,S3 S1.log[1] ${rest}`)
    expect(textsOf('[data-shared=true] b', picture)).toEqual(['S3'])
    expect(textsOf('tr:last-child td', picture)).toEqual(cells)
  },
)

it('says so if the entry of a supposition does not exist', async () => {
  await sees('S2 has no entry at index 1.', await draw('say "Look."; suppose S2 S2,S3 S2.log[1]'))
})

it('draws a registered session under its client’s name', async () => {
  const picture = await draw(
    'settle; register B @S1; register C @S1; settle; incr C.next n @S1; settle; say "Look."; show sessions',
  )
  await sees(/B open C #\d → 1/u, picture)
})

it('draws lastApplied, and serial numbers without the session tables', async () => {
  const picture = await draw('settle; say "Look."; show applied serials')
  await sees(/A #1.*commitIndex 1 lastApplied 1.*commitIndex 0 lastApplied 0/su, picture)
})
