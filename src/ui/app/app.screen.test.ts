import { describe, expect, it } from 'vitest'
import { sampleWorld } from '../../core/world/testing/sample-world'
import type { ViewStore } from '../../playground/store/selection-store'
import { openApp, waitFor, type OpenedApp } from './testing/open-app'
import { all } from './testing/read-page'

let app: OpenedApp
let viewStore: ViewStore

async function open(): Promise<void> {
  app = await openApp('#/sandbox', { world: sampleWorld(), isPhone: true })
  viewStore = app.viewStore
  await waitFor(() => expect(all('button[data-server]')).toHaveLength(5))
}

function press(key: string): void {
  document.body.dispatchEvent(
    new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }),
  )
}

const namesIn = (list: string) =>
  all(`ul[aria-label="${list}"] button`).map(
    (button) => button.getAttribute('aria-label') ?? button.textContent,
  )

describe('the screen', () => {
  it('has one polite and one alert region, and names what it shows for screen readers', async () => {
    await open()
    await waitFor(() => expect(all('[role=status]')).toHaveLength(1))
    expect(all('[role=status], [aria-live=polite], output')).toHaveLength(1)
    expect(all('[role=alert], [aria-live=assertive]')).toHaveLength(1)

    expect(
      all('button[data-server]').map(({ dataset }) => `${dataset['server']} ${dataset['role']}`),
    ).toEqual(['S1 leader', 'S2 follower', 'S3 candidate', 'S4 down', 'S5 follower'])
    expect(namesIn('Links')).toContain('Link S1–S3, cut')
    await waitFor(() =>
      expect(namesIn('Messages in flight')).toContain('AppendEntries, S1 to S5, 4 entries'),
    )

    // React Flow gets no keys: nothing on the stage but our buttons can have the focus.
    const inStage = all('.react-flow [tabindex]:not(button), .react-flow [contenteditable]')
    // The list of messages takes the focus of one that arrives.
    expect(inStage.map((each) => each.getAttribute('aria-label'))).toEqual(['Messages in flight'])

    // A message stands where its flight has come to.
    await waitFor(() => expect(all('li[data-message]').length).toBeGreaterThan(0))
    for (const flight of all('li[data-message]')) {
      expect(flight.style.transform).toMatch(/^translate\([\d.]+px, [\d.]+px\)$/)
    }
  })

  it('a click on a server selects it, a second one lets it go', async () => {
    await open()
    const [first] = all('button[data-server="S1"]')
    first?.click()
    expect(viewStore.getState().selection).toEqual({ type: 'server', server: 'S1' })
    await waitFor(() => expect(first?.getAttribute('aria-pressed')).toBe('true'))
    first?.click()
    expect(viewStore.getState().selection).toBeNull()
  })

  it('keys select and act', async () => {
    await open()
    press('4')
    press('c')
    press('3')
    press('t')
    press('Escape')
    press('c')
    expect(app.requests).toEqual([
      { type: 'restart', server: 'S4' },
      { type: 'timeout', server: 'S3', timer: 'election' },
    ])
  })
})
