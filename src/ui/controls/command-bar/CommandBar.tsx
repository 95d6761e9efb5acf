import { useRef, useState, type FormEvent, type KeyboardEvent, type MouseEvent } from 'react'

import { describeResult } from '../../../core/explain/operation-words'
import { serversOf } from '../../../core/world/queries'
import { firstBranchId } from '../../../playground/store/debug-store'
import { followNewBranch } from '../../../playground/store/new-branch'
import { keyOf } from '../../parts/pressed-key'
import { problemText } from '../../parts/problem-text'
import { useCommandRows } from '../commands/use-command-rows'
import { nextValue, useCommandTarget } from '../../actions/command-target'
import { useWantedFocus } from '../../actions/use-wanted-focus'
import { logRestMs } from '../../picture/logs/log-view'
import { MenuButton, MenuItem } from '../../parts/menu/MenuButton'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './CommandBar.module.css'
import { commandForms, commandHint, commandWords, parseCommand } from './parse-command'

const historyLength = 50

/** One input line for client commands, and the server that they go to. The stage shows their outcomes. */
export function CommandBar() {
  const { line, setLine, example, problem, forgetProblem, onKeyDown, onSubmit } = useCommandLine()
  const onSendClick = useDoubleClickGuard(line)
  useWantedFocus('command-line')
  return (
    <form
      className={styles.bar}
      onSubmit={(event) => void onSubmit(event)}
      onBlur={forgetProblem}
      aria-label="Command line"
      data-untranslated={JSON.stringify([...commandForms, ...commandWords])}
    >
      <input
        id="command-line"
        aria-label={`Command, for example ${commandForms.join(', ')}`}
        aria-describedby="command-result"
        aria-invalid={problem !== null}
        placeholder={example}
        translate="no"
        title={commandHint}
        autoComplete="off"
        autoCapitalize="none"
        autoCorrect="off"
        spellCheck={false}
        enterKeyHint="send"
        value={line}
        onChange={(event) => setLine(event.target.value)}
        onKeyDown={onKeyDown}
      />
      <TargetPicker />
      <button type="submit" className="btn ink" onClick={onSendClick}>
        Send
      </button>
      {problem === null ? (
        <LastOutcome />
      ) : (
        <p id="command-result" className={styles.problem} role="alert">
          {problem}
        </p>
      )}
    </form>
  )
}

/** The first click of a double click sends the typed line. The second would send the example, which nobody meant. */
function useDoubleClickGuard(line: string): (event: MouseEvent) => void {
  const wasTyped = useRef(false)
  return (event) => {
    if (event.detail <= 1) wasTyped.current = line !== ''
    else if (wasTyped.current && line === '') event.preventDefault()
  }
}

/** The typed line, and why the last one was refused. */
function useCommandLine() {
  const stores = useStores()
  const { cluster, clusterStore, debugStore } = stores
  const [line, setLine] = useState('')
  const [target] = useCommandTarget()
  // An empty field shows this command, and sends it.
  const example = useFrameStore(clusterStore, ({ world }) => `put x=${nextValue(world)}`, logRestMs)
  const own = useFrameStore(debugStore, firstBranchId)
  const [refusal, setRefusal] = useState<{ readonly own: string; readonly text: string } | null>(
    null,
  )
  const problem = refusal?.own === own ? refusal.text : null
  const { remember, onKeyDown } = useHistory(setLine)

  const onSubmit = async (event: FormEvent) => {
    event.preventDefault()
    const text = line.trim() === '' ? example : line
    const parsed = parseCommand(text)
    if (parsed.type === 'problem') return setRefusal({ own, text: parsed.text })
    const { operation, server, mode } = parsed
    remember(text)
    setLine('')
    setRefusal(null)
    function refuse(reason: string): void {
      setRefusal({ own, text: reason })
      // The line comes back to be corrected, unless the user has begun another one, or another cluster.
      if (firstBranchId(debugStore.getState()) === own)
        setLine((typed) => (typed === '' ? line : typed))
    }
    try {
      const request = { ...operation, server: server ?? target, mode, as: null }
      const [result] = await Promise.all([
        cluster.request(request),
        followNewBranch(stores, [request]),
      ])
      // A client that is full refuses at once, and the run has no trace of the command.
      if (result.type === 'overloaded') refuse(describeResult(operation, result))
    } catch (error) {
      refuse(problemText(error))
    }
  }

  const forgetProblem = () => setRefusal(null)
  return { line, setLine, example, problem, forgetProblem, onKeyDown, onSubmit }
}

function TargetPicker() {
  const { clusterStore } = useStores()
  const servers = useFrameStore(clusterStore, ({ world }) => serversOf(world))
  const [target, setTarget] = useCommandTarget()
  return (
    <MenuButton name="Send" text={`to ${target ?? 'any'}`}>
      {[null, ...servers].map((id) => (
        <MenuItem
          key={id}
          label={id === null ? 'Any server' : `${id} only`}
          isChosen={id === target}
          onChoose={() => setTarget(id)}
        />
      ))}
    </MenuButton>
  )
}

/** Tells a screen reader how the newest command has ended. */
function LastOutcome() {
  const [last] = useCommandRows(1)
  return (
    <p id="command-result" className="vh">
      {last?.outcome ?? commandHint}
    </p>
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
    const key = keyOf(event)
    if (key !== 'ArrowUp' && key !== 'ArrowDown') return
    event.preventDefault()
    const moved = place.current + (key === 'ArrowUp' ? -1 : 1)
    place.current = Math.max(0, Math.min(history.current.length, moved))
    setLine(history.current[place.current] ?? '')
  }
  return { remember, onKeyDown }
}
