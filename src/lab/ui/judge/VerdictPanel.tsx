import { useEffect, useRef, useState } from 'react'

import { lessonLink } from '../../../route'
import { qualify } from '../../../core/lib/assumptions'
import type { ExplainedHistory } from '../../../linearizability/explain-history'
import { readMapping } from '../../judge/trace-run/read-trace'
import { lineOf } from '../../judge/trace-run/trace-run'
import { headlineOf } from '../../judge/trace-run/trace-words'
import { count } from '../../../core/explain/words'
import { assumptionAdvice, coverageLines } from '../../judge/traces/report'
import { rules } from '../../judge/traces/rule-table'
import type { Citation, Finding, Verdict } from '../../judge/traces/verdict'
import { reasonOf } from '../../../core/lib/reason-of'
import { storageKeys } from '../../../runtime/storage/keys'
import { openStoredWork, type WorkForm } from '../../../runtime/storage/stored-work'
import { Icon } from '../../../ui/parts/Icon'
import { LineButton } from './LinePanel'
import styles from './Trace.module.css'
import type { CursorProps } from './use-cursor'

export interface MappingProps {
  /** The address of the trace. */
  readonly address: string
  /** The mapping that is applied, as the user wrote it. */
  readonly mapping: string
  readonly onMapping: (text: string) => void
}

interface VerdictPanelProps extends CursorProps, MappingProps {
  readonly history: ExplainedHistory | null
  /** The event of the wrong answer to a client. */
  readonly wrongAt: number | undefined
}

/** The judge's verdict on the whole file, and that on the clients' history. */
export function VerdictPanel({ cursor, history, wrongAt, ...mapping }: VerdictPanelProps) {
  const { verdict } = cursor.run
  const { result, finding, lostEntry, problems, draftMapping } = verdict
  const { state, text } = headlineOf(verdict, history?.verdict ?? 'checking')
  const isDoubted = history?.verdict === 'illegal' || history?.verdict === 'unknown'
  const problemsComeFirst = result === 'cannot be judged' && history?.verdict !== 'illegal'
  // The editor stays in view: only the first problem is above it.
  const unread = (
    <>
      {problems.length > 0 && <p>{problems[0]}</p>}
      {(result === 'cannot be judged' || draftMapping !== null || mapping.mapping !== '') && (
        <MappingForm draft={draftMapping} isNeeded={problemsComeFirst} {...mapping} />
      )}
      {problems.slice(1).map((problem) => (
        <p key={problem}>{problem}</p>
      ))}
    </>
  )
  return (
    <div className={styles.prose}>
      <h2
        className={styles.headline}
        data-state={state}
        data-testid="trace-verdict"
        aria-live="polite"
      >
        {state !== 'calm' && <Icon name={state === 'bad' ? 'bad' : 'warn'} />}
        <span>
          {text}
          <small>{qualify('', finding ?? history ?? {})}</small>
        </span>
      </h2>
      {finding !== null && <Forbidden cursor={cursor} finding={finding} />}
      {lostEntry !== null && !isDoubted && <Cited cursor={cursor} {...lostEntry} />}
      {problemsComeFirst && unread}
      {isDoubted && (
        <>
          {finding !== null && history.verdict === 'illegal' && (
            <h3>{qualify('Also not linearizable', history)}</h3>
          )}
          {wrongAt === undefined ? (
            <p>{history.sentence}</p>
          ) : (
            <LineButton cursor={cursor} event={wrongAt} mark="forbidden">
              {history.sentence}
            </LineButton>
          )}
          {history.notes?.map((note) => (
            <p key={note}>{note}</p>
          ))}
          {finding === null && !problemsComeFirst && <h3>Between the servers: {result}</h3>}
        </>
      )}
      {result === 'nothing forbidden' && (
        <p>Other runs may differ, and traffic does not show every mistake.</p>
      )}
      {finding !== null && problems.length > 0 && <h3>Could not be judged</h3>}
      {!problemsComeFirst && unread}
      <Remarks cursor={cursor} />
      <details open={result === 'nothing forbidden'}>
        <summary>What was checked</summary>
        {coverageLines(verdict).map((line) => (
          <p key={line}>{line}</p>
        ))}
        {!isDoubted && <p>{[history?.sentence, ...(history?.notes ?? [])].join(' ')}</p>}
      </details>
    </div>
  )
}

function Forbidden({ cursor, finding }: CursorProps & { readonly finding: Finding }) {
  const { earlier } = cursor.run.verdict
  return (
    <>
      <LineButton
        cursor={cursor}
        event={cursor.timeline.violations[0]?.event ?? finding.line}
        mark="forbidden"
      >
        {finding.text}
      </LineButton>
      <Reasons cursor={cursor} finding={finding} />
      {earlier !== null && (
        <Cited
          cursor={cursor}
          line={earlier.line}
          text={`${qualify('An earlier finding', earlier)}: ${earlier.text}`}
        />
      )}
    </>
  )
}

/** A line of the file, as a button if it is in the run that is shown. */
function Cited({ cursor, line, text }: CursorProps & Citation) {
  const { first, last } = cursor.timeline
  return line >= first.event && line <= last.event ? (
    <LineButton cursor={cursor} event={line}>
      {text}
    </LineButton>
  ) : (
    <p>
      line {line}: {text}
    </p>
  )
}

/** The rule that a finding breaks, its proof, and its lesson. */
function Reasons({ cursor, finding }: CursorProps & { readonly finding: Finding }) {
  const { statement, section, cause, lesson } = rules[finding.rule]
  const isProven = finding.assumes.length === 0
  const title = isProven ? 'Proof' : 'Evidence'
  return (
    <>
      <p>
        {statement}{' '}
        <span className="muted">
          ({finding.rule}, {section})
        </span>
      </p>
      {finding.proof.length > 0 && (
        <>
          <h3>{title}</h3>
          <ol aria-label={title}>
            {finding.proof.map(({ line, text }) => (
              <li key={`${line} ${text}`}>
                <LineButton cursor={cursor} event={line} mark="proof">
                  {text}
                </LineButton>
              </li>
            ))}
          </ol>
        </>
      )}
      {assumptionAdvice(finding).map((advice) => (
        <p key={advice}>{advice}</p>
      ))}
      <h3>Usual cause</h3>
      <p>{cause}</p>
      <a href={lessonLink(lesson)}>See the lesson on this rule</a>
    </>
  )
}

const mappingAsWork: WorkForm<string> = {
  what: () => 'your mapping',
  file: (text) => new File([text], 'mapping.json'),
}

/** The next trace of the same program needs the same mapping. It is only offered, since the program may be another one. */
const storedMapping = openStoredWork(storageKeys.traceMapping, mappingAsWork)
const typedMappings = openStoredWork(storageKeys.checkDrafts, mappingAsWork)

function MappingForm({
  draft,
  isNeeded,
  address,
  mapping,
  onMapping,
}: MappingProps & { readonly draft: Verdict['draftMapping']; readonly isNeeded: boolean }) {
  const [unapplied] = useState(() => typedMappings.read(address))
  const [text, setText] = useState(
    unapplied ?? (draft === null ? mapping : JSON.stringify(draft, null, 2)),
  )
  const [problem, setProblem] = useState('')
  const [last] = useState(() => storedMapping.read('mapping') ?? '')
  const form = useRef<HTMLDetailsElement>(null)
  useEffect(() => {
    if (isNeeded && form.current?.open) form.current.scrollIntoView({ block: 'nearest' })
  }, [isNeeded])
  function edit(typed: string): void {
    typedMappings.write(address, typed)
    setText(typed)
  }
  function apply(wanted: string): void {
    try {
      readMapping(wanted)
    } catch (error) {
      return setProblem(reasonOf(error))
    }
    setProblem('')
    if (wanted.trim() !== '') storedMapping.write('mapping', wanted)
    typedMappings.remove(address)
    onMapping(wanted)
  }
  return (
    <details ref={form} open={draft !== null || unapplied !== null || (isNeeded && mapping !== '')}>
      {/* On a small screen, the headline is scrolled away. */}
      <summary>
        {isNeeded && draft !== null ? 'A mapping is needed to judge it' : 'Mapping'}
      </summary>
      <p>
        On the left the paper’s names, on the right yours.
        {/<.*>/u.test(text) && ' Replace each <placeholder>.'}
      </p>
      <textarea
        aria-label="Mapping"
        rows={Math.min(9, text.split('\n').length + 1)}
        spellCheck={false}
        autoCapitalize="off"
        value={text}
        onChange={({ target }) => edit(target.value)}
      />
      {problem !== '' && (
        <p role="alert" className={styles.problem}>
          {problem}
        </p>
      )}
      <div className={styles.buttons}>
        <button type="button" className="btn ink" onClick={() => apply(text)}>
          Apply
        </button>
        {last !== '' && last !== mapping && (
          <button type="button" className="btn" title={last} onClick={() => apply(last)}>
            Use my last mapping
          </button>
        )}
      </div>
    </details>
  )
}

function Remarks({ cursor }: CursorProps) {
  const { remarks, later, read } = cursor.run.verdict
  const { first, last } = cursor.timeline
  return (
    <>
      {remarks.length > 0 && <h3>Remarks</h3>}
      {remarks.map((remark) => (
        <p key={remark.text}>{remark.text}</p>
      ))}
      {read.runs > 1 && (
        <p>
          The file has {read.runs} runs, and the verdict covers all. The pictures show the run in
          lines {first.event} to {lineOf(last.event)}.
        </p>
      )}
      {later.length > 0 && (
        <details>
          <summary>Later findings</summary>
          <p>They mostly follow from the first.</p>
          {later.map(({ rule, line, count: times }) => (
            <Cited
              key={rule}
              cursor={cursor}
              line={line}
              text={`${rule}, ${count(times, 'time')}`}
            />
          ))}
        </details>
      )}
    </>
  )
}
