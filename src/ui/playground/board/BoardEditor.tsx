import { useState, type CSSProperties } from 'react'

import { whatIsSafe } from '../../../core/outlook/what-is-safe'
import { whoCanWin } from '../../../core/outlook/who-can-win'
import type { Selection } from '../../../playground/store/selection-store'
import { exampleBoards } from '../../../runtime/board/examples'
import { Sentence } from '../../controls/time/TimeBar'
import { MenuButton, MenuItem } from '../../parts/menu/MenuButton'
import { useStores } from '../../parts/stores'
import { TermColours } from '../../parts/TermColours'
import { useFrameStore } from '../../parts/use-frame-store'
import { usePageTitle } from '../../parts/use-page-title'
import { Fates, Winners } from '../outlook/Answers'
import outlook from '../outlook/Outlook.module.css'
import { safeSentence, winnersSentence } from '../outlook/outlook-words'
import { StopPresenting } from '../screen/StopPresenting'
import styles from './Board.module.css'
import { termsOn } from './board-logs'
import { BoardRing } from './BoardRing'
import { BoardTable } from './BoardTable'
import { RowTools } from './RowTools'
import type { Draft } from './use-draft'
import { useEditor } from './use-editor'

/** *Edit logs*: the screen of the sandbox or of a “what if” while a board is edited. The run behind it waits. */
export function BoardEditor({ text }: { readonly text: string }) {
  const { viewStore } = useStores()
  const { draft, close, runFromHere, isBusy, problem } = useEditor(text)
  const isPresenting = useFrameStore(viewStore, ({ route }) => route.isPresenting)
  const { board, world } = draft
  const [selection, setSelection] = useState<Selection | null>(null)
  const chosen = { selection, onSelect: setSelection }
  const variables: CSSProperties & Record<'--servers', number> = { '--servers': board.rows.length }
  usePageTitle('Edit logs')

  return (
    <TermColours terms={termsOn(board)}>
      <main className={styles.editor} style={variables}>
        <h1 className="vh">Edit logs</h1>
        <div className={styles.ring} data-shown-view>
          <BoardRing board={board} {...chosen} />
        </div>
        <div className={styles.table} data-table>
          <BoardTable draft={draft} {...chosen} />
        </div>
        <RowTools draft={draft} selection={selection} />
        <BoardText draft={draft} />
        <div className={`${styles.answers} ${outlook.answers}`}>
          <section aria-label="Who can win?">
            <h2>Who can win?</h2>
            {world === null ? noAnswer : <Winners world={world} {...chosen} />}
          </section>
          <section aria-label="What is safe?">
            <h2>What is safe?</h2>
            {world === null ? (
              noAnswer
            ) : (
              <Fates {...{ world, selection, isBusy }} onShowLoss={runFromHere} />
            )}
          </section>
        </div>
        <footer className={styles.foot} data-refused={world === null || problem !== null}>
          <Sentence text={problem ?? sentenceOf(draft)} isRunning={false} />
          <div className={styles.ways}>
            <button type="button" className="btn" disabled={isBusy} onClick={close}>
              Cancel
            </button>
            <button
              type="button"
              className="btn ink"
              disabled={isBusy || world === null}
              onClick={() => runFromHere()}
            >
              Run from here
            </button>
            {isPresenting && <StopPresenting />}
          </div>
        </footer>
      </main>
    </TermColours>
  )
}

const noAnswer = <p className="kicker">This board is refused, so it has no answer.</p>

function sentenceOf({ world, problem }: Draft): string {
  if (world === null) return problem?.sentence ?? ''
  return `${winnersSentence(world, whoCanWin(world))} ${safeSentence(world, whatIsSafe(world))}`
}

function BoardText({ draft }: { readonly draft: Draft }) {
  return (
    <div className={styles.text}>
      <label htmlFor="board-text">Type in the cells, or paste rows here</label>
      <MenuButton name="Examples">
        {exampleBoards.map(({ name, board }) => (
          <MenuItem key={name} label={name} onChoose={() => draft.change(board)} />
        ))}
      </MenuButton>
      <textarea
        id="board-text"
        className="field"
        value={draft.text}
        rows={draft.board.rows.length + 1}
        wrap="off"
        spellCheck={false}
        autoCapitalize="off"
        autoCorrect="off"
        translate="no"
        aria-invalid={draft.problem !== null}
        onChange={({ target }) => draft.type(target.value)}
      />
    </div>
  )
}
