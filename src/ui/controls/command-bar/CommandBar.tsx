import { useRef, useState, type FormEvent, type KeyboardEvent } from 'react'

import { describeResult } from '../../../core/explain/operation-words'
import { serverId } from '../../../core/raft/index'
import { serversOf } from '../../../core/world/queries'
import { CommandList } from '../../picture/commands/CommandList'
import { nextValue, useCommandTarget } from '../../actions/command-target'
import { logRestMs } from '../../picture/logs/log-view'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { problemText } from '../../parts/use-request'
import styles from './CommandBar.module.css'
import { commandForms, commandWords, parseCommand } from './parse-command'

const historyLength = 50
const listedCommands = 8
const hint = `Or ${commandWords.filter((word) => word !== 'put').join(', ')}. End with @S1 to ask only S1.`

/** One input line for client commands, the server that they go to, and their outcomes: in a panel of several. */
export function CommandBar({ isInPanel = false }: { readonly isInPanel?: boolean }) {
  const { cluster, clusterStore, debugStore } = useStores()
  const [line, setLine] = useState('')
  const [target] = useCommandTarget()
  // An empty field shows this command, and sends it.
  const example = useFrameStore(clusterStore, ({ world }) => `put x ${nextValue(world)}`, logRestMs)
  const own = useFrameStore(debugStore, (state) => state.own)
  const [refusal, setRefusal] = useState<{ readonly own: string; readonly text: string } | null>(
    null,
  )
  const problem = refusal?.own === own ? refusal.text : null
  const { remember, onKeyDown } = useHistory(setLine)

  const run = async () => {
    const text = line.trim() === '' ? example : line
    const parsed = parseCommand(text)
    if (parsed.type === 'problem') return setRefusal({ own, text: parsed.text })
    const { operation, server, mode } = parsed
    remember(text)
    setLine('')
    setRefusal(null)
    try {
      const result = await cluster.request({
        ...operation,
        server: server ?? target,
        mode,
        as: null,
      })
      // A client that is full refuses at once, and the run has no trace of the command.
      if (result.type === 'overloaded') setRefusal({ own, text: describeResult(operation, result) })
    } catch (error) {
      setRefusal({ own, text: problemText(error) })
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
        aria-invalid={problem !== null}
        placeholder={example}
        title={hint}
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        enterKeyHint="send"
        value={line}
        onChange={(event) => setLine(event.target.value)}
        onKeyDown={onKeyDown}
      />
      <TargetPicker />
      <button type="submit" className="btn ink">
        Send
      </button>
      <CommandList most={isInPanel ? listedCommands : 1} problem={problem} hint={hint} />
    </form>
  )
}

function TargetPicker() {
  const { clusterStore } = useStores()
  const servers = useFrameStore(clusterStore, ({ world }) => serversOf(world))
  const [target, setTarget] = useCommandTarget()
  return (
    <label className={styles.target}>
      <span aria-hidden="true">to:</span>
      <select
        aria-label="Send to"
        value={target ?? ''}
        onChange={({ target: { value } }) => setTarget(value === '' ? null : serverId(value))}
      >
        <option value="">any server</option>
        {servers.map((id) => (
          <option key={id} value={id}>
            {id} only
          </option>
        ))}
      </select>
    </label>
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
