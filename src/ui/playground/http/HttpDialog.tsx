import { useState, type SubmitEvent } from 'react'

import { endpoints, createHttp } from '../../../playground/api/http'
import { parameters, statuses, type Endpoint } from '../../../playground/api/endpoint'
import { RequestError } from '../../../core/lib/request-error'
import { EventList } from '../story/EventList'
import { eventRows, type EventRow } from '../story/event-rows'
import { goToEvent } from '../../actions/event-actions'
import { Dialog, type DialogState } from '../../parts/Dialog'
import { Problem } from '../../parts/Problem'
import { Section } from '../../parts/Section'
import { useStores, type Stores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'
import { useSpoken } from '../../parts/use-spoken'
import styles from './HttpDialog.module.css'
import { pagePorts } from '../../../runtime/cluster/page-ports'

interface Asked {
  readonly method: string
  readonly path: string
  readonly body: string
  /** One line, such as `If-Match: "1"`, or empty. */
  readonly header: string
}

interface Answer {
  readonly status: number
  readonly headers: readonly (readonly [string, string])[]
  readonly body: string
  /** The events from the request to the answer, oldest first. */
  readonly rows: readonly EventRow[]
}

/** Sends HTTP requests to the cluster, and shows the answer and what happened for it. */
export function HttpDialog({ isOpen, onClose }: DialogState) {
  const stores = useStores()
  const [asked, setAsked] = useState<Asked>({ method: 'GET', path: 'kv/x', body: '', header: '' })
  const [answer, setAnswer] = useState<Answer | null>(null)
  const { run, isBusy, problem } = useRequest()
  const onSubmit = (event: SubmitEvent) => {
    event.preventDefault()
    run(async () => {
      setAnswer(null)
      setAnswer(await send(stores, asked))
    })
  }
  const onChoose = (event: number) => {
    onClose()
    run(() => goToEvent(stores, event))
  }
  return (
    <Dialog title="HTTP console" isOpen={isOpen} onClose={onClose}>
      <form className={styles.form} onSubmit={onSubmit}>
        <RequestFields asked={asked} onChange={(changed) => setAsked({ ...asked, ...changed })} />
        <button type="submit" className="btn ink" disabled={isBusy}>
          {isBusy ? 'Waiting…' : 'Send'}
        </button>
      </form>
      <Problem text={problem} />
      {answer !== null && <AnswerView answer={answer} onChoose={onChoose} />}
      <Section title="Requests">
        <ul className={styles.endpoints}>
          {endpoints.map((endpoint) => (
            <li key={`${endpoint.method} ${endpoint.path}`}>
              <button
                type="button"
                className="row-button"
                onClick={() => setAsked(exampleOf(endpoint))}
              >
                <code>
                  {endpoint.method} {endpoint.path.replace('{key}', 'KEY')}
                </code>
                <span className="muted">
                  {endpoint.does} <small translate="no">{optionsOf(endpoint)}</small>
                </span>
              </button>
            </li>
          ))}
        </ul>
      </Section>
    </Dialog>
  )
}

interface RequestFieldsProps {
  readonly asked: Asked
  readonly onChange: (changed: Partial<Asked>) => void
}

function RequestFields({ asked, onChange }: RequestFieldsProps) {
  const { method } = asked
  const field = (name: 'path' | 'body' | 'header', label: string, example?: string) => (
    <label className="mono">
      {label}
      <input
        className="field mono"
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        placeholder={example}
        translate="no"
        value={asked[name]}
        onChange={({ target }) => onChange({ [name]: target.value })}
      />
    </label>
  )
  return (
    <>
      <select
        className="field mono"
        aria-label="Method"
        value={method}
        onChange={({ target }) => onChange({ method: target.value })}
      >
        {['GET', 'HEAD', 'PUT', 'DELETE'].map((each) => (
          <option key={each} value={each} translate="no">
            {each}
          </option>
        ))}
      </select>
      {field('path', 'api/v1/')}
      {method === 'PUT' && field('body', 'Body', '1')}
      {method === 'PUT' && field('header', 'Header', 'If-Match: "1"')}
    </>
  )
}

interface AnswerViewProps {
  readonly answer: Answer
  readonly onChoose: (event: number) => void
}

function AnswerView({ answer, onChoose }: AnswerViewProps) {
  const { status, headers, body, rows } = answer
  const meaning = Object.entries(statuses).find(([code]) => code === String(status))?.[1] ?? ''
  useSpoken(`${status} ${meaning}`)
  return (
    <>
      <Section title="Answer">
        <p className={styles.status} data-ok={status < 300}>
          <b>{status}</b> {meaning}
        </p>
        <pre className={styles.message} translate="no">
          {headers.map(([name, value]) => `${name}: ${value}\n`)}
          {body !== '' && `\n${body}`}
        </pre>
      </Section>
      {rows.length > 0 && (
        <Section title="Events that it caused" note="a click goes there">
          <EventList rows={rows} isOfOne={false} onChoose={onChoose} />
        </Section>
      )}
    </>
  )
}

async function send(stores: Stores, asked: Asked): Promise<Answer> {
  const { cluster, clusterStore } = stores
  const since = clusterStore.getState().world?.count ?? 0
  const response = await createHttp(cluster, clusterStore, pagePorts)(requestOf(asked))
  const { status, headers } = response
  const [, key] = /^kv\/([^?]*)/.exec(asked.path) ?? []
  const isCommand = key !== undefined && status !== 400
  return {
    status,
    headers: [...headers],
    body: await response.text(),
    rows: isCommand ? await rowsFor(stores, decodeURIComponent(key), since) : [],
  }
}

/** The most events that are searched for those of a command. */
const maxEvents = 5000

/** What happened for a command on this key that was sent after an event. */
async function rowsFor(
  { cluster, clusterStore }: Stores,
  key: string,
  since: number,
): Promise<readonly EventRow[]> {
  const { world, recent } = clusterStore.getState()
  const last = world?.count ?? 0
  const steps = await cluster.events(Math.max(since + 1, last - maxEvents), last)
  const { eventsOfCommand } = await import('../../picture/space-time/command-events')
  const events = eventsOfCommand(steps, key)
  const told = recent.filter(({ event }) => events.has(event))
  return eventRows(told, () => true, maxEvents).toReversed()
}

function requestOf({ method, path, body, header }: Asked): Request {
  const [, name, value = ''] = /^([\w-]+): *([ -~]*)$/.exec(header.trim()) ?? []
  if (method === 'PUT' && header.trim() !== '' && name === undefined)
    throw new RequestError('A header is a name, a colon and plain letters, such as If-Match: "1".')
  const isPut = method === 'PUT'
  return new Request(new URL(`api/v1/${path}`, document.baseURI), {
    method,
    headers: isPut && name !== undefined ? { [name]: value } : {},
    body: isPut ? body : null,
  })
}

function exampleOf({ method, path }: Endpoint): Asked {
  return { method, path: path.replace('{key}', 'x'), body: method === 'PUT' ? '1' : '', header: '' }
}

/** `?consistency= ?server=`, and the names of headers. */
function optionsOf({ takes }: Endpoint): string {
  return takes.map((name) => (parameters[name].in === 'query' ? `?${name}=` : name)).join(' ')
}
