import { createElement, Fragment } from 'react'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { serverId } from '../../../core/raft/index'
import { plainHeader } from '../../../core/world/testing/header'
import { spokenStore } from '../../../playground/store/spoken-store'
import { playbackOf } from '../../actions/playback/use-playback'
import { StopBand } from './StopBand'
import { StopWhen } from './StopWhen'
import { openApp, waitFor, type OpenedApp } from '../../app/testing/open-app'
import { all, becomes, seesTexts, textsOf } from '../../app/testing/read-page'

let stores: OpenedApp

beforeEach(async () => {
  const only = createElement(Fragment, null, createElement(StopWhen), createElement(StopBand))
  stores = await openApp('#/debug', { header: plainHeader, only })
  await waitFor(() => expect(listed()).toEqual(['a safety rule is broken: on']))
})

function listed(): readonly string[] {
  return all('li').map((item) => {
    const box = item.querySelector('input')
    return `${item.querySelector('label')?.textContent}: ${box?.checked === true ? 'on' : 'off'}`
  })
}

/** The button with this name. */
function button(name: string): HTMLButtonElement {
  const found = all('button').find(
    (each) => (each.getAttribute('aria-label') ?? each.textContent.trim()) === name,
  )
  if (!(found instanceof HTMLButtonElement)) throw new Error(`no ${name}`)
  return found
}

async function press(name: string): Promise<void> {
  const found = await waitFor(() => {
    const named = button(name)
    expect(named.disabled).toBe(false)
    return named
  })
  found.click()
}

/** The control with this label. */
function field(label: string): HTMLSelectElement | HTMLInputElement | HTMLTextAreaElement {
  const found = all('form label').find(({ textContent }) => textContent === label)
  const control = found?.nextElementSibling
  if (control instanceof HTMLSelectElement || control instanceof HTMLInputElement) return control
  if (control instanceof HTMLTextAreaElement) return control
  throw new Error(`no ${label}`)
}

/** Types into a field. React only notices a value that was set by the element's own setter. */
function write(label: string, text: string): void {
  const input = field(label)
  const setter = Object.getOwnPropertyDescriptor(Object.getPrototypeOf(input), 'value')?.set
  setter?.call(input, text)
  input.dispatchEvent(new Event('input', { bubbles: true }))
}

async function choose(label: string, words: string): Promise<void> {
  const select = await waitFor(() => field(label))
  if (!(select instanceof HTMLSelectElement)) throw new Error(`${label} is no choice`)
  const option = [...select.options].find(({ text }) => text === words)
  if (option === undefined) throw new Error(`no ${words}`)
  select.value = option.value
  select.dispatchEvent(new Event('change', { bubbles: true }))
}

const band = () =>
  all('[aria-label="Paused at breakpoint"] p').map(({ textContent }) => textContent)

describe('when to stop', () => {
  it('gains breakpoints from the form, switches and removes them', async () => {
    await press('Add…')
    await choose('Server', 'S2')
    await press('Add breakpoint')
    await waitFor(() => expect(all('form')).toEqual([]))
    expect(document.activeElement).toBe(button('Add…'))
    await press('Add…')
    await choose('Server', 'S2')
    await choose('When', 'a commit index reaches …')
    await waitFor(() => expect(field('Index').value).toBe(''))
    await press('Add breakpoint')
    await waitFor(() =>
      expect(document.body.textContent).toContain('An index is a whole number from 1 on.'),
    )
    expect(document.activeElement).toBe(field('Index'))
    write('Index', '7')
    await press('Add breakpoint')
    await waitFor(() =>
      expect(listed()).toEqual([
        'a safety rule is broken: on',
        'S2 becomes leader: on',
        'S2’s commit index reaches 7: on',
      ]),
    )
    all('li input')[1]?.click()
    await waitFor(() => expect(listed()[1]).toBe('S2 becomes leader: off'))
    await press('Remove: S2’s commit index reaches 7')
    await waitFor(() =>
      expect(listed()).toEqual(['a safety rule is broken: on', 'S2 becomes leader: off']),
    )
    expect(stores.debugStore.getState().breakpoints.map(({ isOn }) => isOn)).toEqual([true, false])
    expect(() => button('Remove: a safety rule is broken')).toThrow('no Remove')
  })

  it('says where a condition is wrong, and whether it holds', async () => {
    await press('Add…')
    await choose('When', 'a condition becomes true')
    await waitFor(() => field('Condition'))
    const told = () => all('#condition-hint')[0]?.textContent
    write('Condition', 'S1.rol == leader')
    await waitFor(() =>
      expect(told()).toBe('Column 4: there is no field “rol”; did you mean “role”?'),
    )
    const input = field('Condition')
    expect(input.getAttribute('aria-invalid')).toBe('true')
    await press('Add breakpoint')
    expect(document.activeElement).toBe(input)
    expect(input instanceof HTMLTextAreaElement && input.selectionStart).toBe(3)
    expect(listed()).toHaveLength(1)
    write('Condition', 'S1.role == follower')
    await waitFor(() => expect(told()).toBe('True now.'))
    write('Condition', 'S1.match.S2 > 3')
    await waitFor(() => expect(told()).toBe('False now: S1 does not lead and has no “match.S2”.'))
    write('Condition', 'leaders == 1')
    await waitFor(() => expect(told()).toBe('False now.'))
    await press('Add breakpoint')
    await waitFor(() => expect(listed()[1]).toBe('leaders == 1: on'))
  })
})

describe('breakpoints that have not seen everything', () => {
  const band = () => all('[aria-label=Breakpoints] p').map(({ textContent }) => textContent)

  it.each([
    {
      behind: 41_000,
      unread: 0,
      told: /^Breakpoints still have 41,000 events to check: .*late\.$/,
    },
    { behind: 0, unread: 1, told: /^Breakpoints could not check 1 event, / },
  ])('say so: $behind behind, $unread unread', async ({ behind, unread, told }) => {
    expect(band()).toEqual([])
    stores.debugStore.setState({ behind, unread })
    await waitFor(() => expect(band()).toEqual([expect.stringMatching(told)]))
    stores.debugStore.setState({ behind: 0, unread: 0 })
    await waitFor(() => expect(band()).toEqual([]))
  })
})

describe('a condition from elsewhere', () => {
  it('that is none says so in the list, and can be removed', async () => {
    const breakpoint = { type: 'predicate', text: 'S1.king' } as const
    stores.cluster.setBreakpoints([{ id: 3, breakpoint, isOn: true }])
    await waitFor(() =>
      expect(all('li p').map(({ textContent }) => textContent)).toEqual([
        expect.stringMatching(/^It never holds\. Column 4: there is no field “king”/),
      ]),
    )
    await press('Remove: S1.king')
    await waitFor(() => expect(listed()).toEqual([]))
  })
})

describe('running on', () => {
  it('stops where somebody becomes leader, and the band leads there and back', async () => {
    await press('Add…')
    await press('Run until')
    await waitFor(() => expect(band()).toHaveLength(1))
    const [, event = '', server = ''] =
      /^Paused at event (\d+): (S\d) becomes leader\.$/.exec(band()[0] ?? '') ?? []
    const { world } = stores.clusterStore.getState()
    expect(world?.servers[serverId(server)]?.server?.raft.role.type).toBe('leader')
    const [step] = await stores.cluster.events(Number(event), Number(event))
    expect(step?.applied.decisions.map(({ type }) => type)).toContain('becameLeader')

    await stores.cluster.goTo(3)
    await becomes(band, [`The run stopped at event ${event}: ${server} becomes leader.`])
    const visibility = () => all('[aria-label="Paused at breakpoint"]')[0]?.style.visibility
    playbackOf(stores).getState().send({ type: 'toggle' })
    await becomes(visibility, 'hidden')
    playbackOf(stores).getState().stopReplay()
    await becomes(visibility, '')
    await press(`Show event ${event}`)
    await waitFor(() => expect(stores.debugStore.getState().moment?.event ?? null).not.toBe(3))
    await waitFor(() => expect(stores.clusterStore.getState().world?.count).toBe(Number(event)))
  })

  it('finds in the past what is there already', async () => {
    await press('Add…')
    await press('Run until')
    await waitFor(() => expect(band()).toHaveLength(1))
    for (let i = 0; i < 5; i++) await stores.cluster.move('next')
    const { event } = stores.debugStore.getState().stop ?? { event: null }
    expect(event).toBeNull()
    await stores.cluster.goTo(2)
    await press('Run until')
    await waitFor(() => expect(stores.debugStore.getState().stop).not.toBeNull())
    const { stop, moment } = stores.debugStore.getState()
    expect(moment?.event).toBe(stop?.event)
    expect(moment?.world.count).toBe(stop?.event)
    expect(stores.debugStore.getState().branches).toHaveLength(1)
  })

  it('ends when it is told to', async () => {
    await press('Add…')
    await choose('When', 'a term exceeds …')
    await waitFor(() => field('Term'))
    write('Term', '1000000')
    await press('Run until')
    await waitFor(() => expect(stores.debugStore.getState().work?.done ?? 0).toBeGreaterThan(20))
    expect(document.body.textContent).toMatch(/Running on: [0-9,]+ events/)
    await press('Stop')
    await waitFor(() => expect(stores.debugStore.getState().work).toBeNull())
    expect(stores.debugStore.getState().stop).toBeNull()
    await waitFor(() => button('Run until'))
  })
})

describe('the controls of a breakpoint', () => {
  it('offer roles, and run until a breakpoint of the list', async () => {
    await press('Add…')
    await choose('Server', 'S3')
    expect(textsOf('form label, form option')).toEqual([
      'When',
      'a server becomes …',
      'a term exceeds …',
      'a message is sent',
      'an entry is replaced',
      'a commit index reaches …',
      'a condition becomes true',
      'Server',
      'any',
      'S1',
      'S2',
      'S3',
      'Role',
      'follower',
      'pre-candidate',
      'candidate',
      'leader',
    ])
    await choose(textsOf('form label').at(-1) ?? '', 'candidate')
    await choose('Server', 'any')
    await press('Add breakpoint')
    await waitFor(() => expect(listed()).toHaveLength(2))
    expect(spokenStore.getState().text).toEqual('Added: a server becomes candidate.')
    all('li:last-child button')[1]?.click()
    await becomes(band, ['Paused at event 9: S2 becomes candidate.'])
    expect(textsOf('[aria-label="Paused at breakpoint"] button')).toEqual([])
  })

  it('are off while the debugger does other work, which has its own Stop', async () => {
    const stop = vi.spyOn(stores.cluster, 'stopRunning')
    stores.debugStore.setState({ work: { what: 'Replaying', done: 1200, of: 3000 } })
    await seesTexts('section > p, button:disabled', [
      'Run back',
      'Run until',
      'Replaying: 1,200 of 3,000 events Stop',
    ])
    await press('Stop')
    expect(stop).toHaveBeenCalledOnce()
  })
})
