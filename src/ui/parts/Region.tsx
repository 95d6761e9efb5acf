import { Component, Suspense, use, type ComponentType, type ReactNode } from 'react'

import { reasonOf } from '../../core/lib/reason-of'
import { Loading, tellLoaded } from './Loading'
import styles from './Region.module.css'

interface RegionProps {
  /** The region's name as the beginning of a sentence, such as "The log". */
  readonly name: string
  /** The region's area in the page's grid, if it has one. */
  readonly area?: string
  /** Whether there is only room for a few words. */
  readonly isSmall?: boolean
  /** Shown while the region loads. */
  readonly loading?: ReactNode
  /** Wraps the error message, for regions such as dialogs that would otherwise show no frame. */
  readonly around?: (failure: ReactNode) => ReactNode
  readonly children: ReactNode
}

interface RegionState {
  readonly error: unknown
  readonly hasFailed: boolean
}

/** A part of the page that loads and fails on its own, while the cluster and the rest of the page go on. */
export class Region extends Component<RegionProps, RegionState> {
  override state: RegionState = { error: null, hasFailed: false }

  static getDerivedStateFromError(error: unknown): RegionState {
    return { error, hasFailed: true }
  }

  override componentDidCatch(): void {
    forgetFailures()
  }

  private readonly onRetry = () => this.setState({ error: null, hasFailed: false })

  private readonly onLoad = () => this.forceUpdate()

  override render() {
    const { loading = null, around, children } = this.props
    const fallback = <Loading onLoad={this.onLoad}>{loading}</Loading>
    if (!this.state.hasFailed) return <Suspense fallback={fallback}>{children}</Suspense>
    return around === undefined ? this.failure() : around(this.failure())
  }

  private failure(): ReactNode {
    const { name, area, isSmall = false } = this.props
    const { error } = this.state
    const isMissing = error instanceof LoadError
    const title = `${name} could not be ${isMissing ? 'loaded' : 'shown'}.`
    const why = isMissing ? whyNotLoaded() : `An error occurred: ${reasonOf(error)}`
    return (
      <div role="alert" className={styles.failed} data-small={isSmall} style={{ gridArea: area }}>
        <p title={isSmall ? why : undefined}>
          <strong>{title}</strong>
          {!isSmall && ` ${why} The cluster keeps running. A reload keeps its data.`}
        </p>
        <button type="button" className="btn" onClick={this.onRetry}>
          Try again
        </button>
        {!isSmall && (
          <button type="button" className="btn" onClick={() => location.reload()}>
            Reload
          </button>
        )}
      </div>
    )
  }
}

/** Why a part of the site may not have arrived. */
export function whyNotLoaded(): string {
  return navigator.onLine
    ? 'The network may be down, or the site has a new version.'
    : 'You are offline, and this part has not been downloaded yet. Open it once with a network.'
}

/** A part of the page could not be loaded. */
class LoadError extends Error {}

let gate: Promise<unknown> = Promise.resolve()

/** Keeps further lazy parts from loading until then, so that they take no time from a first picture. */
export function delayLazyParts(until: Promise<unknown>): void {
  gate = until
}

const failures = new Set<() => void>()

/** Makes failed parts load again when they are next rendered. */
function forgetFailures(): void {
  for (const forget of failures) forget()
  failures.clear()
}

/**
 * Like React's `lazy`, but a part that failed to load can be tried again. After `preload` it renders without
 * suspending.
 */
export function lazy<P extends object>(
  load: () => Promise<ComponentType<P>>,
): ComponentType<P> & { readonly preload: () => Promise<void> } {
  let loading: Promise<ComponentType<P>> | null = null

  function start(): Promise<ComponentType<P>> {
    const started: Promise<ComponentType<P>> = gate.then(load).then(
      (value) => {
        // React reads a promise with these fields at once.
        void Object.assign(started, { status: 'fulfilled', value })
        tellLoaded()
        return value
      },
      (error: unknown) => {
        failures.add(() => {
          loading = null
        })
        throw new LoadError('A part of the page could not be loaded.', { cause: error })
      },
    )
    return started
  }

  function Lazy(props: P) {
    loading ??= start()
    const Part = use(loading)
    return <Part {...props} />
  }

  /** Never rejects: after a failure, rendering the part tries again. */
  async function preload(): Promise<void> {
    await (loading ??= start()).catch(() => (loading = null))
  }

  return Object.assign(Lazy, { preload })
}
