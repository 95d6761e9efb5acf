import { useRef, useState } from 'react'
import type { FormEvent, KeyboardEvent } from 'react'

import type { ViewStore } from '../../store/selection-store'
import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import { problemText } from '../parts/use-request'
import styles from './CommandBar.module.css'
import { indexOfOperation, resultText } from './command-result'
import type { CommandResult } from './command-result'
import { commandForms, commandWords, parseCommand } from './parse-command'

const historyLength = 50
/** An empty field shows this command, and sends it. */
const example = 'put x 7'
const hint = `or ${commandWords.filter((word) => word !== 'put').join(', ')}`

/** One input line for client commands, and the result of the last one. */
export function CommandBar({ isInPanel = false }: { readonly isInPanel?: boolean }) {
  const { cluster, clusterStore } = useStores()
  const [line, setLine] = useState('')
  const [result, setResult] = useState<CommandResult | null>(null)
  const { remember, onKeyDown } = useHistory(setLine)
  const asked = useRef(0)

  const run = async () => {
    const text = line.trim() === '' ? example : line
    const parsed = parseCommand(text)
    if (parsed.type === 'problem') return setResult(parsed)
    const { operation, server, mode } = parsed
    remember(text)
    const number = ++asked.current
    const since = clusterStore.getState().world?.count ?? 0
    const start = cluster.worldNow()
    const say = (said: CommandResult) => {
      if (number === asked.current) setResult(said)
    }
    setLine('')
    say({ type: 'waiting', operation })
    try {
      const outcome = await cluster.request({ ...operation, server, mode, as: null })
      const ms = (cluster.worldNow() - start) / 1000
      say({ type: 'answered', operation, outcome, ms, since })
    } catch (error) {
      say({ type: 'problem', text: problemText(error) })
    }
  }
  const onSubmit = (event: FormEvent) => {
    event.preventDefault()
    void run()
  }

  return (
    <form
      className={styles.bar}
      data-panel={isInPanel}
      onSubmit={onSubmit}
      aria-label="Command line"
    >
      <input
        id="command-line"
        aria-label={`Command, for example ${commandForms.join(', ')}`}
        aria-describedby="command-result"
        aria-invalid={result?.type === 'problem'}
        placeholder={example}
        title="End with @S2 to ask only that server"
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        enterKeyHint="send"
        value={line}
        onChange={(event) => setLine(event.target.value)}
        onKeyDown={onKeyDown}
      />
      <button type="submit" className="btn ink">
        Send
      </button>
      <p id="command-result" data-state={result?.type ?? 'none'}>
        {result === null ? hint : <Result result={result} />}
      </p>
    </form>
  )
}

/** Earlier commands, which the arrow keys bring back. */
function useHistory(setLine: (line: string) => void) {
  const history = useRef<readonly string[]>([])
  const place = useRef(0)
  const remember = (line: string) => {
    history.current = [...history.current.filter((old) => old !== line), line].slice(-historyLength)
    place.current = history.current.length
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return
    event.preventDefault()
    const moved = place.current + (event.key === 'ArrowUp' ? -1 : 1)
    place.current = Math.max(0, Math.min(history.current.length, moved))
    setLine(history.current[place.current] ?? '')
  }
  return { remember, onKeyDown }
}

/** The result. The index of its entry follows once the records show where the command was logged. */
function Result({ result }: { readonly result: CommandResult }) {
  const { clusterStore } = useStores()
  const found = useRef<{ readonly of: CommandResult; readonly index: number } | null>(null)
  const index = useFrameStore(clusterStore, ({ recent }) => {
    if (found.current?.of === result) return found.current.index
    if (result.type !== 'answered') return null
    const at = indexOfOperation(recent, result.operation, result.since)
    if (at !== null) found.current = { of: result, index: at }
    return at
  })
  const isStanding = useFrameStore(clusterStore, ({ world }) => world?.perMille === 0)
  const text = resultText(result, index, isStanding)
  return <span title={text}>{text}</span>
}

/** Focuses the command line, which may be in another tab. */
export function focusCommandLine(viewStore: ViewStore): void {
  viewStore.setState({ phoneTab: 'control' })
  const focus = () => document.getElementById('command-line')?.focus()
  focus()
  // A tab is drawn in the next frame.
  requestAnimationFrame(focus)
}
