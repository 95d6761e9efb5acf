import type { LineState, RuleBox, RuleLine } from '../../../core/explain/figure-2/rule-box'
import { count } from '../../../core/explain/words'
import { Section } from '../../parts/Section'
import styles from './WhySection.module.css'

/** If there are more boxes than this, those without a decision are collapsed. */
const glance = 4

/** The lines of Figure 2 that were executed, with the values of their conditions. */
export function WhySection({ boxes }: { readonly boxes: readonly RuleBox[] }) {
  if (boxes.length === 0) return null
  const isLong = boxes.length > glance && boxes.some(isDeciding)
  const shown = isLong ? boxes.filter(isDeciding) : boxes
  const folded = isLong ? boxes.filter((box) => !isDeciding(box)) : []
  return (
    <Section title="Why" note="the rules that applied">
      {shown.map((box, i) => (
        <Box key={`${box.title} ${i}`} box={box} />
      ))}
      {folded.length > 0 && (
        <details className={styles.more}>
          <summary className="kicker">
            {count(folded.length, 'box', 'boxes')} that decided nothing
          </summary>
          {folded.map((box, i) => (
            <Box key={`${box.title} ${i}`} box={box} />
          ))}
        </details>
      )}
      <p className={styles.source}>
        Our wording of the rules in Ongaro and Ousterhout’s{' '}
        <a href="https://raft.github.io/raft.pdf" target="_blank" rel="noreferrer">
          Raft paper
        </a>{' '}
        (2014) and Ongaro’s thesis.
      </p>
    </Section>
  )
}

/**
 * The same rules for a low pane. One box is open: the first that decided about a message, or else the first that decided
 * anything. The others are folded, and the fold names them.
 */
export function DecidingRules({ boxes }: { readonly boxes: readonly RuleBox[] }) {
  const deciding = boxes.filter(isDeciding)
  const candidates = deciding.length > 0 ? deciding : boxes
  const main = candidates.find(({ about }) => about !== null) ?? candidates[0]
  const others = boxes.filter((box) => box !== main)
  return (
    <div className={styles.low}>
      {main !== undefined && <Box box={{ ...main, about: null }} />}
      {others.length > 0 && (
        <details>
          <summary>Also: {[...new Set(others.map(({ title }) => title))].join(', ')}</summary>
          {others.map((box, i) => (
            <Box key={`${box.title} ${i}`} box={box} />
          ))}
        </details>
      )}
    </div>
  )
}

function isDeciding({ lines }: RuleBox): boolean {
  return lines.some(({ decides }) => decides)
}

function Box({ box }: { readonly box: RuleBox }) {
  const { title, source, about, lines } = box
  return (
    <section className={styles.box} role="group" aria-label={`${title}, ${source}`}>
      <h4>
        {title} <span>{about ?? source}</span>
      </h4>
      {about !== null && <p className={styles.source}>{source}</p>}
      <ol>
        {lines.map((line, i) => (
          <RuleRow key={`${line.rule} ${i}`} line={line} />
        ))}
      </ol>
    </section>
  )
}

function RuleRow({ line }: { readonly line: RuleLine }) {
  const { text, section, state, evaluated, decides } = line
  return (
    <li data-state={state} data-decides={decides}>
      <p>
        {decides && <span className="vh">Deciding rule: </span>}
        {text} {section !== null && <small className="fine-print">({section})</small>}
      </p>
      <p className={styles.evaluated}>
        <b aria-hidden="true">{signs[state]}</b>
        <span className="vh">{words[state]}. </span>
        <span className={styles.value}>{evaluated ?? words[state]}</span>
      </p>
    </li>
  )
}

/** A tick or a cross would read as success or failure, but a rule that applies may well refuse. */
const signs: Readonly<Record<LineState, string>> = {
  true: '→',
  false: '–',
  done: '→',
  notReached: '',
}

const words: Readonly<Record<LineState, string>> = {
  true: 'true',
  false: 'false',
  done: 'done',
  notReached: 'not reached',
}
