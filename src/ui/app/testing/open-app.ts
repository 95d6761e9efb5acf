import { screen, waitFor } from '@testing-library/dom'
import { userEvent, type UserEvent } from '@testing-library/user-event'
import { createElement, type ReactNode } from 'react'
import { createRoot } from 'react-dom/client'
import { expect, onTestFinished } from 'vitest'

import { serverId } from '../../../core/raft/index'
import type { RunHeader } from '../../../core/world/record'
import type { Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import { followAddress } from '../../../playground/store/address'
import type { ViewState } from '../../../playground/store/selection-store'
import type { Cluster } from '../../../runtime/cluster/cluster'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { continueWorld } from '../../../runtime/cluster/testing/continue-world'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../runtime/scenario/run/run'
import { StoresContext, type Stores } from '../../parts/stores'
import { LazyFlow } from '../../playground/stage/lazy-flow'
import { App } from '../App'
import type { Places } from '../places/open-places'
import { ShownRun } from '../places/ShownRun'
import { drawn } from './clock'
import { listenersOf } from './listeners'
import { withOwnStores } from './module-stores'
import { openPageCluster, simulatedPlaces, withShownStores } from './simulated-places'

export { screen, waitFor }

const fiveServers = ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId)

interface AppOptions {
  /** Lines of the scenario language that run before the page is drawn. Without them, five new servers wait. */
  readonly scenario?: string
  /** The world that the simulated cluster goes on from, at that world's speed. It replaces `header`. */
  readonly world?: World
  /** The servers, options and links of the simulated cluster. */
  readonly header?: RunHeader
  readonly view?: Partial<ViewState>
  readonly isPhone?: boolean
  /** The size of a window that is neither a phone's nor a laptop's. */
  readonly size?: { readonly width: number; readonly height: number }
  /** What is drawn instead of the whole app. One panel draws much faster. */
  readonly only?: ReactNode
  /** Whether the page has one run for all its addresses, as a frame has. */
  readonly isFrame?: boolean
  /** The name under which the sandbox is saved and reopened. */
  readonly savedAs?: string
}

/** Its stores are those of the run that is shown when they are read. */
export interface OpenedApp extends Stores {
  readonly places: Places
  readonly user: UserEvent
  /** What the page has asked of the cluster. */
  readonly requests: readonly Request[]
  /** Presses the button, link, tab or box with this text or label, once it is there. */
  press(name: string | RegExp, inside?: HTMLElement): Promise<void>
  /** Removes the page, as closing its tab does. What it has stored stays until the test ends. */
  close(): void
}

/**
 * Draws the app at an address, over a simulated cluster whose time stands still. It is closed when the test ends. Without an
 * address, the history entry stays as it is, as in a reload.
 */
export async function openApp(
  address: string | null,
  options: AppOptions = {},
): Promise<OpenedApp> {
  // Otherwise the servers are drawn anew in the middle of a test.
  await LazyFlow.preload()
  const usual =
    options.isPhone === true ? { width: 390, height: 844 } : { width: 1440, height: 900 }
  setViewport(options.size ?? usual)
  if (address !== null) history.replaceState(null, '', `/${address}`)
  const requests: Request[] = []
  const cluster = recording(await clusterFor(options), requests)
  const openBeside = () => recording(openPageCluster(), requests)
  const places = withOwnStores(() => simulatedPlaces(cluster, { ...options, openBeside }))
  const { sandbox } = places
  if (options.scenario !== undefined) {
    await play(options.scenario, { ...sandbox.cluster, request: sandbox.cluster.requestLive })
  }
  requests.length = 0
  // A frame has one run for all its addresses.
  const framed = options.isFrame === true ? { ...sandbox, place: undefined } : null
  const removeListeners = listenersOf(() =>
    framed === null
      ? withOwnStores(places.start)
      : followAddress(framed.viewStore, framed.clusterStore),
  )
  const element = document.body.appendChild(document.createElement('div'))
  const root = createRoot(element)
  const page = options.only ?? createElement(App)
  root.render(
    framed === null
      ? createElement(ShownRun, { places }, page)
      : createElement(StoresContext, { value: framed }, page),
  )

  function close(): void {
    if (!element.isConnected) return
    root.unmount()
    element.remove()
    removeListeners()
    void places.close()
  }
  onTestFinished(close)
  await drawn()

  const user = userEvent.setup({ delay: null, pointerEventsCheck: 0, skipHover: true })
  const press: OpenedApp['press'] = async (name, inside) => {
    await waitFor(() => enabledControl(name, inside))
    // The page has been drawn again since the control was found.
    await user.click(enabledControl(name, inside))
  }
  return withShownStores(places, { places, user, requests, press, close })
}

/** The text of an element as one line, with a space between the texts of its parts. */
export function textOf(element: Node = document.body): string {
  if (element.nodeType === Node.TEXT_NODE) return element.textContent ?? ''
  const parts = [...element.childNodes].map((child) =>
    child.nodeType === Node.TEXT_NODE ? textOf(child) : ` ${textOf(child)} `,
  )
  return parts.join('').replaceAll(/\s+/gu, ' ').trim()
}

/** Waits until the page, or a part of it, shows this text. */
export async function sees(text: string | RegExp, inside?: HTMLElement): Promise<void> {
  await waitFor(() => expect(textOf(inside)).toMatch(text))
}

/** The buttons, links, tabs and boxes with this text or label. Much faster than a search by role. */
export function controls(name: string | RegExp, inside = document.body): readonly HTMLElement[] {
  const matches = (text: string | null) =>
    text !== null && (typeof name === 'string' ? text === name : name.test(text))
  return [
    ...inside.querySelectorAll<HTMLElement>('button, a, summary, label, [role=option]'),
  ].filter((control) => matches(control.getAttribute('aria-label')) || matches(textOf(control)))
}

function enabledControl(name: string | RegExp, inside?: HTMLElement): HTMLElement {
  const found = controls(name, inside).find((control) => !control.matches(':disabled'))
  if (found === undefined) throw new Error(`No control that can be pressed is called ${name}.`)
  return found
}

async function clusterFor({ world, header }: AppOptions): Promise<Cluster> {
  if (world !== undefined) return continueWorld(world)
  return openSimulatedCluster(header ?? { ...scenarioHeader, servers: fiveServers })
}

function recording(cluster: Cluster, requests: Request[]): Cluster {
  return {
    ...cluster,
    request(request) {
      requests.push(request)
      return cluster.request(request)
    },
  }
}

async function play(text: string, cluster: Cluster): Promise<void> {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const { failures } = await runScenario(parsed.scenario, cluster)
  expect(failures).toEqual([])
}

function setViewport(size: { readonly width: number; readonly height: number }): void {
  const { happyDOM } = window as unknown as { happyDOM: { setViewport(size: object): void } }
  happyDOM.setViewport(size)
}
