import { whatIsSafe, type EntryFate } from '../../../core/outlook/what-is-safe'
import { whoCanWin, type Candidacy } from '../../../core/outlook/who-can-win'
import { termAt } from '../../../core/raft/index'
import { logOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import type { Selection } from '../../../playground/store/selection-store'
import controls from '../../parts/Controls.module.css'
import { Icon } from '../../parts/Icon'
import { Seats } from '../../parts/server/Seats'
import { votesFor } from '../../picture/logs/outlook/with-outlook'
import styles from './Outlook.module.css'
import {
  ballotLines,
  fateSentence,
  logEndSentence,
  othersSentence,
  safeSentence,
  winnersSentence,
} from './outlook-words'

interface AnswerProps {
  readonly world: World
  /** The server or the entry that the user asks about. */
  readonly selection: Selection | null
}

interface WinnersProps extends AnswerProps {
  readonly onSelect: (selection: Selection) => void
}

/** Who can win, and how each voter would answer the selected server. */
export function Winners({ world, selection, onSelect }: WinnersProps) {
  const candidacies = whoCanWin(world)
  const selected = selection !== null && 'server' in selection ? selection.server : null
  const asked = candidacies.find(({ server }) => server === selected) ?? candidacies[0]
  return (
    <>
      <p>{winnersSentence(world, candidacies)}</p>
      {asked !== undefined && (
        <>
          <div className={styles.candidates} role="group" aria-label="Votes for">
            <span aria-hidden="true">Votes for</span>
            {candidacies.map(({ server }) => (
              <button
                key={server}
                type="button"
                className={controls.small}
                aria-pressed={server === asked.server}
                onClick={() => onSelect({ type: 'server', server })}
              >
                {server}
              </button>
            ))}
          </div>
          <Ballots world={world} candidacy={asked} />
        </>
      )}
    </>
  )
}

function Ballots({ world, candidacy }: { readonly world: World; readonly candidacy: Candidacy }) {
  const { server, canWin } = candidacy
  const slot = world.servers[server]
  const votes = votesFor(world, candidacy)
  if (slot === undefined || votes === null) return null
  return (
    <>
      <p className={styles.result}>
        <Seats rows={votes.rows} /> {`${votes.text}: ${server} ${canWin ? 'can' : 'can’t'} win.`}
      </p>
      <p className="kicker">{logEndSentence(slot)}</p>
      <ul className={styles.ballots} aria-label={`Votes for ${server}`}>
        {ballotLines(candidacy).map(({ isGranted, voters, why }) => (
          <li key={why} data-granted={isGranted}>
            <Icon name={isGranted ? 'ok' : 'bad'} />
            <span>
              <span className="vh">{isGranted ? 'Yes from ' : 'No from '}</span>
              <b>{voters}</b>: {why}
            </span>
          </li>
        ))}
      </ul>
    </>
  )
}

interface FatesProps extends AnswerProps {
  readonly isBusy: boolean
  readonly onShowLoss: (entry: EntryFate) => void
}

/** What is safe, and the fate of the selected entry. Without one, it tells of the first entry that is not safe. */
export function Fates({ world, selection, isBusy, onShowLoss }: FatesProps) {
  const fates = whatIsSafe(world)
  const asked = selectedAmong(fates, { world, selection }) ?? fates.find(isInDoubt)
  return (
    <>
      <p>{`${safeSentence(world, fates)} ${othersSentence(fates)}`}</p>
      {asked !== undefined && (
        <>
          <p className={styles.fate}>
            {fateSentence(asked)}{' '}
            {asked.fate === 'canBeLost' && (
              <button
                type="button"
                className={controls.small}
                disabled={isBusy}
                onClick={() => onShowLoss(asked)}
              >
                Show it
              </button>
            )}
          </p>
          <p className="kicker">Choose any entry in the table to ask about it.</p>
        </>
      )}
    </>
  )
}

function isInDoubt({ fate }: EntryFate): boolean {
  return fate !== 'safe'
}

function selectedAmong(
  fates: readonly EntryFate[],
  { world, selection }: AnswerProps,
): EntryFate | undefined {
  if (selection?.type !== 'entry') return undefined
  const slot = world.servers[selection.server]
  const term = slot && termAt(logOf(slot), selection.index)
  return fates.find((each) => each.index === selection.index && each.term === term)
}
