import { createElement } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { onTestFinished } from 'vitest'

interface RenderedHook<Result> {
  /** What the hook returned last. */
  readonly result: () => Result
  /** Makes a change and renders again. Both are synchronous, so the result can be read at once. */
  readonly after: (change: (result: Result) => void) => Result
}

/** Calls a hook in a component of its own, which is unmounted when the test ends. */
export function renderHook<Result>(useHook: () => Result): RenderedHook<Result> {
  const results: Result[] = []
  function Caller() {
    results.push(useHook())
    return null
  }
  const root = createRoot(document.createElement('div'))
  onTestFinished(() => root.unmount())
  const render = () => flushSync(() => root.render(createElement(Caller)))
  const result = () => results.at(-1) as Result
  render()
  return {
    result,
    after(change) {
      flushSync(() => change(result()))
      render()
      return result()
    },
  }
}
