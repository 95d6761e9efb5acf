import { describe, expect, it, onTestFinished } from 'vitest'
import { cdp, page, userEvent } from 'vitest/browser'

import {
  button,
  expectNoScroll,
  first,
  goTo,
  inView,
  openPage,
  resize,
  shows,
  type Size,
} from '../../app/testing/laid-out-page'
import { overprintsIn } from '../../picture/testing/overprints'
import { patiently } from '../../../core/lib/testing/patiently'
import { courseLesson } from '../../../course/lesson/course-text'
import { stepLabel } from '../../../deck/lesson'
import { lessonWords, type LessonWords } from '../../../course/testing/lesson-words'
import { scenarioLink } from '../../../playground/sharing/scenario-link'

const laptop: Size = [1280, 720]
const phone: Size = [390, 844]
const phoneOnSide: Size = [844, 390]

const lowPhone: Size = [360, 640]

const words = (name: string) => lessonWords(courseLesson(name))
const figure7 = words('figure-7')
const figure8 = words('figure-8')
const tempting = figure8.position('tempting-rule')

const sentence = '[data-testid=lesson-text]'
const next = 'nav[aria-label=Steps] [data-next]'
const reason = 'fieldset [role=status]'
const server = (id: string) => `button[data-server=${id}]`
const entry = (id: string, index: number) => `[data-entry="${id}:${index}"]`
const answer = (name: string) => page.getByRole('group').getByRole('button', { name, exact: true })
/** A share that says only that something of a part is in view. */
const some = Number.MIN_VALUE

/** Waits until the servers show the step with these words. */
function says(text: string): Promise<void> {
  return shows(`${sentence}[aria-busy=false]`, text)
}

async function pressEnterOn(control: HTMLElement | SVGElement): Promise<void> {
  await patiently(() => {
    control.focus()
    expect(document.activeElement).toBe(control)
  })
  await userEvent.keyboard('{Enter}')
}

describe('a question', () => {
  it('shows every server’s term on a low phone, whose discs are small', async () => {
    await openPage('#/learn/practice-vote-1', lowPhone)
    const terms = { S1: 6, S2: 4, S3: 6, S4: 5, S5: 6 }
    for (const [id, term] of Object.entries(terms)) {
      await shows(server(id), `t${term}`)
      await inView(0.99, `${server(id)} text:last-of-type`)
    }
  })

  it('keeps all rows in view above its message on a low phone', async () => {
    await openPage('#/learn/consistency-check/one-earlier', [390, 664])
    await shows('[data-inset=fields]', 'prevLogIndex')
    await inView(0.99, entry('S5', 1))
  })

  it.each([laptop, phone])(
    'leaves the picture in place when answered, at %i×%i',
    async (...size) => {
      await openPage('#/learn/figure-8/tempting-rule', size)
      await says(figure8.say(tempting))
      await answer(figure8.right(tempting)).hover()
      const place = (): unknown => first(server('S3')).getBoundingClientRect().toJSON()
      const before = place()
      await answer(figure8.right(tempting)).click()
      await shows(reason, 'Right.')
      await inView(0.99, reason)
      expect(place()).toEqual(before)
    },
  )

  it('shows no half reasons on a phone', async () => {
    const reasons = '[data-feedback] ul'
    await openPage('#/learn/figure-8/tempting-rule', phone)
    await says(figure8.say(tempting))
    await answer(figure8.right(tempting)).click()
    await shows(reason, 'Right.')
    await patiently(() => expect(first(reasons).checkVisibility()).toBe(false))
    await page.getByText('All reasons').click()
    await inView(0.99, reasons)
  })

  it('takes a server or a message of the picture as its answer', async () => {
    const text = `cluster S1 S2 S3\ntimeout S1\nsay "S1 asks."\nask "Which?"\nright RV S1>S2 "Yes."\nwrong S3 "No."`
    await openPage(scenarioLink(text), laptop)
    await says('S1 asks.')
    await userEvent.click(first(server('S3')))
    await shows(reason, /^Not quite\. No\.$/u)
    const messages = page.getByRole('list', { name: 'Messages in flight' })
    await pressEnterOn(messages.getByRole('button', { name: 'S1 to S2' }).element())
    await shows(reason, /^Right\. Yes\.$/u)
  })
})

describe('a small window', () => {
  it('shows the ends of Figure 7’s logs beside the votes', async () => {
    await openPage('#/learn/figure-7/s2-wins', phone)
    await says(figure7.say(figure7.position('s2-wins')))
    await inView(some, entry('S5', 1), entry('S5', 12))
    await shows('[data-words=S3]', /^voted for\sS2$/u)
    await shows('[data-words=S5]', 'refused')
  })

  it('has all servers and logs in view with the sentences about them', async () => {
    await emulateTouch()
    await openPage('#/learn/figure-7', phone)
    await says(figure7.say(1))
    for (const size of [phone, phoneOnSide, [360, 640], laptop] as const) {
      await resize(size)
      await inView(0.99, sentence, next, entry('S1', 1), entry('S5', 12), entry('S7', 11))
      expectNoScroll()
    }
  })

  it('keeps the client’s line that a sentence is about, sooner than that of the faults', async () => {
    await openPage('#/learn/figure-8/12', [390, 664])
    await shows('[data-client=A]', 'done, but lost')
    await inView(0.99, '[data-client=A]', entry('S5', 2))
  })

  function saysScrollForMore(): boolean {
    const { content, visibility } = getComputedStyle(first('nav[aria-label=Steps]'), '::before')
    return content.includes('Scroll for more') && visibility === 'visible'
  }

  it.each([
    { address: '#/learn/old-votes', size: [390, 720] },
    { address: '#/learn/test-b49445/12', size: [360, 560] },
  ] as const)('says that the answers of $address are below', async ({ address, size }) => {
    await openPage(address, size)
    await says('The change')
    await patiently(() => expect(saysScrollForMore()).toBe(true))
    await resize(laptop)
    await patiently(() => expect(saysScrollForMore()).toBe(false))
  })

  it('says what it has no room for', async () => {
    await openPage('#/learn/safety-argument/10', phoneOnSide)
    await patiently(() => expect(saysScrollForMore()).toBe(true))
    await patiently(() => {
      answer('Check').element().focus()
      expect(saysScrollForMore()).toBe(false)
    })
    goTo('#/learn/conflict-repair/9')
    await inView(some, page.getByText('+5'))
    expect(saysScrollForMore()).toBe(false)
  })

  it('brings the moves of a puzzle’s server into view when it is selected', async () => {
    await openPage('#/learn/no-refusal', phoneOnSide)
    await button('Skip the prediction').click()
    await userEvent.click(await patiently(() => first(server('S2'))))
    await inView(1, button(/^Crash S2/u))
    await inView(some, server('S1'))
  })
})

describe.each([phone, phoneOnSide, lowPhone])('at %i×%i, nothing overprints', (...size) => {
  // The fullest pictures: with notes, a message, a history, serial numbers, faults and three clients.
  const lessons = ['commit', 'reordered', 'readindex', 'sessions', 'figure-8', 'minority-leader']
  it.each(lessons)('in any step of %s', async (name) => {
    const lesson = courseLesson(name)
    await openPage(`#/learn/${name}`, size)
    const faults: string[] = []
    for (let position = 1; position <= lesson.steps.length; position++) {
      goTo(`#/learn/${name}/${stepLabel(lesson, position)}`)
      await says(lessonWords(lesson).say(position))
      await new Promise(requestAnimationFrame)
      faults.push(...overprintsIn(document.body).map((fault) => `step ${position}: ${fault}`))
    }
    expect(faults).toEqual([])
  })
})

it('a slide announces another ending, and names the rules that it breaks', async () => {
  const lesson = words('five-properties')
  const broken = (text: string) => page.getByRole('main').getByText(text)
  async function pageDownTo(text: string): Promise<void> {
    for (let i = 0; i < 20 && !first(sentence).textContent.includes(text); i++) {
      await userEvent.keyboard('{PageDown}')
      await says('')
    }
    await says(text)
  }
  await openPage('?present#/learn/five-properties/state-machine-safety', [1440, 900])
  await says(lesson.say(lesson.steps - 1))
  expect(first('[data-size]').dataset['size']).toBe('hall')
  expect(
    broken('Broken:')
      .elements()
      .filter((each) => each.checkVisibility()),
  ).toEqual([])
  await pageDownTo(lesson.say(lesson.steps))
  await says('Back in time')
  await inView(some, broken('Broken: Leader Completeness'))
  await pageDownTo('The end.')
  await userEvent.keyboard('{PageDown}')
  await says('The end.')
  await button(/^Next/u).click()
  await says(words('possible-logs').say(1))
})

describe('the first chapter, with at most 17 controls at every step,', () => {
  const lessons = ['one-server', 'copies', 'one-order', 'majority', 'reply-first'].map(words)

  it('is done by keyboard', async () => {
    await openPage('#/learn/one-server', [1440, 900])
    for (const lesson of lessons) await complete(lesson, tabToAndPress)
    await patiently(() => expect(location.hash).toMatch(/^#\/learn\/practice-/u))
    // The question's sentence takes the focus when it appears.
    await inView(some, button('Show me'))
    await patiently(() => expect(document.activeElement).toBe(first(sentence)))
    await pressEnterOn(page.getByRole('banner').getByRole('link', { name: 'Learn' }).element())
    for (const { title } of lessons)
      await patiently(() => {
        const titles = [...document.querySelectorAll('li > a strong')]
        const card = titles.find(({ textContent }) => textContent === title)?.closest('a')
        expect(card?.textContent).toContain('done')
      })
  })

  it('is done by touch, and its answers explain themselves in sight', async () => {
    await emulateTouch()
    await openPage('#/learn/one-server', phone)
    expect(matchMedia('(pointer: coarse)').matches).toBe(true)
    for (const lesson of lessons) await complete(lesson, tap)
    await inView(some, button('Show me'))
    expectNoScroll()
  })
})

describe.each([laptop, phone])('Raft in 15 minutes, at %i×%i', (...size) => {
  const story = words('in-15-minutes')

  it('leads by Next alone from Learn through the story, without jargon, to the course', async () => {
    await openPage('#/learn', size)
    await button('Raft in 15 minutes').click()
    expect(story.questions).toEqual([])
    for (let step = 1; step <= story.steps; step++) {
      await says(story.say(step))
      expect(first('main').innerText).not.toMatch(
        /AppendEntries|RequestVote|[a-z](Index|Term|Id)\b|no-op|session|[Cc]hapter/u,
      )
      await inView(0.99, sentence, next, button('What if…'))
      await pressEnterOn(first(next))
    }
    await says('The end.')
    const ways = { course: '#/learn', demos: '#/demos', sandbox: '#/sandbox' }
    for (const [name, address] of Object.entries(ways)) {
      const link = page.getByRole('link', { name: `The ${name}`, exact: true })
      await inView(0.99, link)
      expect(link.element().getAttribute('href')).toBe(address)
    }
    await button('Start the course').click()
    await patiently(() => expect(location.hash).toBe('#/learn/one-server'))
  })
})

/** `isAtCorner` asks a pointer to keep away from the control's middle. */
type Activate = (control: Element, isAtCorner?: boolean) => Promise<void>

/** Goes through the open lesson with the right answers, and on from its closing slide. */
async function complete(lesson: LessonWords, activate: Activate): Promise<void> {
  for (let step = 1; step <= lesson.steps; step++) {
    await says(lesson.say(step))
    if (lesson.questions.includes(step)) {
      for (const name of lesson.solution(step))
        await activate(await patiently(() => enabled(answer(name).element())))
      await shows(reason, 'Right.')
      await inView(0.99, reason)
    }
    expectFewControls()
    await inView(0.99, next)
    await activate(await patiently(() => enabled(first(next))))
  }
  await says('The end.')
  expectFewControls()
  // A second tap on the spot of Finish would count as a double tap, which doesn't leave the closing slide.
  await activate(first(next), true)
}

function enabled(control: Element): Element {
  expect(control.matches(':disabled, [aria-disabled=true]')).toBe(false)
  return control
}

function expectFewControls(): void {
  const selector =
    ':is(a[href], button, input, select, summary, textarea):not([data-slide] *, [data-stage] *)'
  const controls = [...document.querySelectorAll(selector)]
    .filter((control) => control.checkVisibility({ visibilityProperty: true }))
    .map(({ textContent }) => textContent)
  expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(17)
}

async function tabToAndPress(control: Element): Promise<void> {
  for (let tabs = 0; document.activeElement !== control; tabs++) {
    expect(tabs, `Tab reaches ${control.textContent}`).toBeLessThan(50)
    const place = control.compareDocumentPosition(document.activeElement ?? document.body)
    await userEvent.tab({ shift: (place & Node.DOCUMENT_POSITION_FOLLOWING) !== 0 })
  }
  await userEvent.keyboard('{Enter}')
}

/** Gives the browser a touch screen until the test ends. */
async function emulateTouch(): Promise<void> {
  await cdp().send('Emulation.setTouchEmulationEnabled', { enabled: true })
  onTestFinished(async () => {
    await cdp().send('Emulation.setTouchEmulationEnabled', { enabled: false })
  })
}

async function tap(control: Element, isAtCorner = false): Promise<void> {
  control.scrollIntoView({ block: 'nearest' })
  const { x, y, width, height } = control.getBoundingClientRect()
  const [right, down] = isAtCorner ? [10, 10] : [width / 2, height / 2]
  // The test's page is a frame, which the runner scales.
  const frame = frameElement?.getBoundingClientRect() ?? expect.unreachable()
  const scale = frame.width / innerWidth
  const touchPoints = [{ x: frame.x + scale * (x + right), y: frame.y + scale * (y + down) }]
  const clicked = new Promise((resolve) =>
    addEventListener('click', resolve, { capture: true, once: true }),
  )
  await cdp().send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints })
  await cdp().send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
  await clicked
}
