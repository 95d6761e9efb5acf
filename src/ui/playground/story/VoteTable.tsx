import type { TermVotes } from '../../../playground/story/story-step'
import styles from './Story.module.css'

const signs = { yes: '✓', no: '✕', missing: '–' }

/** Why each loser of a term lost, and each voter's answer to each candidate. */
export function VoteTable({ votes }: { readonly votes: TermVotes }) {
  const { term, candidates, rows, losers } = votes
  return (
    <div className={styles.votes}>
      {losers.map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
      <table aria-label={`Votes in term ${term}`}>
        <thead>
          <tr>
            <th scope="col">term {term}</th>
            {candidates.map((candidate) => (
              <th key={candidate} scope="col">
                for {candidate}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ voter, answers }) => (
            <tr key={voter}>
              <th scope="row">{voter}</th>
              {answers.map(({ type, text }, i) => (
                <td key={candidates[i]} data-answer={type}>
                  <span aria-hidden="true">{signs[type]}</span> {text}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
