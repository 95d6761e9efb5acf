import { useState } from 'react'

import { digestText } from '../../../core/lib/digest'
import { wordsIn } from '../../../playground/sharing/scenario-link'
import { shownBranch } from '../../../playground/store/debug-store'
import { storyOf } from '../../../playground/story/story'
import { formatRoute } from '../../../route'
import { storageKeys } from '../../../runtime/storage/keys'
import { openStoredWork } from '../../../runtime/storage/stored-work'
import { CopyLink } from '../../parts/CopyLink'
import { dialogOf, type FormProps } from '../../parts/Dialog'
import styles from '../../parts/Dialog.module.css'
import { Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'
import { EmbedCode } from '../../playground/sharing/EmbedCode'
import { firstExtent, shownNow, type Extent } from '../../playground/sharing/shared-from'
import { OpenButton } from './OpenButton'
import own from './ShareDialog.module.css'
import { ShareExports } from './ShareExports'
import { ShareExtent } from './ShareExtent'
import { ShareLinkRow, type TypedWords } from './ShareLinkRow'

/** Shares the shown run as a link or as files, and opens shared files. */
export const ShareDialog = dialogOf('Share', ShareForm)

/** The address of a lesson's step. It is shorter than a run and has the words. */
function LessonLink({ fragment }: { readonly fragment: string }) {
  const { run, problem } = useRequest()
  const link = `${location.origin}${location.pathname}${fragment}`
  return (
    <div className={own.link}>
      <div className={own.row}>
        <span>This step of the lesson</span>
        <CopyLink link={link} className="btn ink" attempt={run} />
      </div>
      <Problem text={problem} />
      <details className={styles.more}>
        <summary>Embed in a page</summary>
        <EmbedCode fragment={fragment} />
      </details>
    </div>
  )
}

/** Shares the run as it was when the dialog was opened, even if the cluster runs on. */
function ShareForm({ onClose }: FormProps) {
  const stores = useStores()
  const [shown] = useState(() => shownNow(stores))
  const [steps] = useState(() =>
    shown === null ? [] : storyOf(shownBranch(stores.debugStore.getState()).timeline),
  )
  const [extent, setExtent] = useState<Extent>(() =>
    shown === null ? 'moment' : firstExtent(shown),
  )
  const [route] = useState(() => stores.viewStore.getState().route)
  const [words, setWords] = useLinkWords()
  const isLesson = route.page === 'lesson'
  return (
    <>
      {shown === null ? (
        <p className={styles.text}>There is nothing to share yet.</p>
      ) : (
        <>
          {isLesson ? (
            <LessonLink fragment={formatRoute(route)} />
          ) : (
            <>
              <ShareExtent shown={shown} steps={steps} extent={extent} onChange={setExtent} />
              <ShareLinkRow shown={shown} extent={extent} words={words} onWords={setWords} />
              <MakeLesson words={words} />
            </>
          )}
          <details className={styles.more}>
            <summary>Save as a file</summary>
            <ShareExports shown={shown} extent={extent} />
          </details>
        </>
      )}
      <OpenButton onOpened={onClose} />
    </>
  )
}

/** Opens the run as a lesson in the editor. That takes a while if the run is long. */
function MakeLesson({ words }: { readonly words: TypedWords }) {
  const stores = useStores()
  const { run, isBusy, problem } = useRequest()
  const [done, setDone] = useState(0)
  async function make(): Promise<void> {
    setDone(0)
    const typed = { title: words.title.trim() || null, note: words.note.trim() || null }
    await (await import('../../actions/make-lesson')).makeLesson(stores, setDone, typed)
  }
  return (
    <div className={own.exports}>
      <button type="button" className="btn" disabled={isBusy} onClick={() => run(make)}>
        {isBusy ? `Writing ${Math.round(done * 100)} %` : 'Make it a lesson'}
      </button>
      <span className="kicker">The whole story as slides that you can edit.</span>
      <Problem text={problem} />
    </div>
  )
}

const drafts = openStoredWork(storageKeys.linkWords, {
  what: () => 'the title and note of your link',
  file: ({ title, note }) => new File([`${title}\n${note}\n`], 'title-and-note.txt'),
})

/** The title and note for the reader. They begin as those of the open link, and outlast the dialog and a reload. */
function useLinkWords(): readonly [TypedWords, (words: TypedWords) => void] {
  const { viewStore } = useStores()
  const { route } = viewStore.getState()
  const link = route.page === 'debug' ? (route.link ?? '') : ''
  const cluster = new URLSearchParams(location.search).get('cluster') ?? 'main'
  const draftName = String(digestText(`${location.pathname} ${cluster} ${link}`))
  const [words, setWords] = useState((): TypedWords => {
    const { title, note } = wordsIn(link)
    return drafts.read(draftName) ?? { title: title ?? '', note: note ?? '' }
  })
  function change(typed: TypedWords): void {
    drafts.write(draftName, typed)
    setWords(typed)
  }
  return [words, change]
}
