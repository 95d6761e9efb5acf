import { useState } from 'react'
import { useStore } from 'zustand'

import { digestText } from '../../../core/lib/digest'
import { wordsIn } from '../../../playground/sharing/scenario-link'
import { shownBranch } from '../../../playground/store/debug-store'
import { storyOf } from '../../../playground/story/story'
import { formatRoute, type Page } from '../../../route'
import { storageKeys } from '../../../runtime/storage/keys'
import { openStoredWork } from '../../../runtime/storage/stored-work'
import { dialogOf, type FormProps } from '../../parts/Dialog'
import { problemText } from '../../parts/problem-text'
import styles from '../../parts/Dialog.module.css'
import { Problem } from '../../parts/Problem'
import { useStores } from '../../parts/stores'
import { useAsync } from '../../parts/use-async'
import { useRequest } from '../../parts/use-request'
import { shownSlideStore } from '../../playground/present/shown-slide'
import { firstExtent, shownNow, type Extent } from '../../playground/sharing/shared-from'
import { OpenButton } from './OpenButton'
import { offerOfDraft, offerOfPage, type PageOffer } from './page-offer'
import own from './ShareDialog.module.css'
import { ShareExports } from './ShareExports'
import { ShareExtent } from './ShareExtent'
import { EmbedFold, LinkField, ShareLinkRow, type TypedWords } from './ShareLinkRow'

/** Shares what the page shows as a link or as files, and opens shared files. */
export const ShareDialog = dialogOf('Share', ShareForm)

function ShareForm({ onClose }: FormProps) {
  const { viewStore, place } = useStores()
  const route = useStore(viewStore, (state) => state.route)
  // The page can change behind the dialog, for example by a dropped file.
  const key = `${place?.visit} ${formatRoute(route)}`
  return (
    <>
      <SharePage key={key} page={route} />
      <OpenButton onOpened={onClose} />
    </>
  )
}

function SharePage({ page }: { readonly page: Page }) {
  const { viewStore } = useStores()
  const offer = useAsync<PageOffer>([], async () => {
    try {
      const ofPage = await offerOfPage(page)
      const { boardText } = viewStore.getState()
      return ofPage.type === 'run' && boardText !== null ? offerOfDraft(boardText) : ofPage
    } catch (error) {
      return { type: 'nothing', sentence: problemText(error) }
    }
  })
  if (offer === undefined) return null
  if (offer.type === 'run') return <ShareRun />
  return (
    <>
      <p className={styles.text}>{offer.sentence}</p>
      {offer.type !== 'nothing' && (
        <LinkField label="Link" link={`${location.origin}${location.pathname}${offer.fragment}`} />
      )}
      {offer.type === 'board' && <EmbedFold fragment={offer.fragment} />}
      {offer.type === 'lesson' && <ShareStep fragment={offer.fragment} />}
    </>
  )
}

/** Shares the run as it was when the dialog was opened, even if the cluster runs on. */
function ShareRun() {
  const stores = useStores()
  const [shown] = useState(() => shownNow(stores))
  const [steps] = useState(() =>
    shown === null ? [] : storyOf(shownBranch(stores.debugStore.getState()).timeline),
  )
  const [extent, setExtent] = useState<Extent>(() =>
    shown === null ? 'moment' : firstExtent(shown),
  )
  const [words, setWords] = useLinkWords()
  if (shown === null) return <p className={styles.text}>There is nothing to share yet.</p>
  return (
    <>
      <ShareExtent shown={shown} steps={steps} extent={extent} onChange={setExtent} />
      <ShareLinkRow shown={shown} extent={extent} words={words} onWords={setWords} />
      <MakeLesson words={words} />
      <ShareExports shown={shown} extent={extent} words={words} />
    </>
  )
}

/** The ways to share a lesson's step other than its link. A lesson that was not found has no step. */
function ShareStep({ fragment }: { readonly fragment: string }) {
  const stores = useStores()
  const [shown] = useState(() => (shownSlideStore.getState() === null ? null : shownNow(stores)))
  if (shown === null) return null
  return (
    <>
      <EmbedFold fragment={fragment} />
      <ShareExports shown={shown} extent={firstExtent(shown)} words={{ title: '', note: '' }} />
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
