import { useId } from 'react'

import { pageOfRun } from '../../../route'
import { maxLinkLength } from '../../../runtime/recording/run-link'
import { longest } from '../../../runtime/recording/shared-run'
import { sizeText } from '../../../runtime/recording/size-text'
import { shortLinkOf } from '../../../playground/board/short-link'
import { withWords } from '../../../playground/sharing/scenario-link'
import { maxLinkEvents, shareWithoutQuiet } from '../../../playground/sharing/share-run'
import { panelOf } from '../../../playground/store/navigate'
import type { ViewState } from '../../../playground/store/selection-store'
import { problemText } from '../../parts/problem-text'
import { EmbedCode } from '../../playground/sharing/EmbedCode'
import { CopyLink } from '../../parts/CopyLink'
import styles from '../../parts/Dialog.module.css'
import { Problem } from '../../parts/Problem'
import { useStores } from '../../parts/stores'
import { useAsync } from '../../parts/use-async'
import { useRequest } from '../../parts/use-request'
import { useSpoken } from '../../parts/use-spoken'
import own from './ShareDialog.module.css'
import {
  eventsIn,
  lastEventOf,
  sharedFrom,
  type Extent,
  type SharedMoment,
} from '../../playground/sharing/shared-from'

/** The title and the note for the reader, as they stand in their fields. */
export type TypedWords = Readonly<Record<'title' | 'note', string>>

interface WordsProps {
  readonly words: TypedWords
  readonly onWords: (words: TypedWords) => void
}

interface ShareLinkRowProps extends WordsProps {
  readonly shown: SharedMoment
  readonly extent: Extent
}

/** The link to a run, and the fields of its title and note. The fields stay if the run is too long for a link, because its file uses them too. */
export function ShareLinkRow({ shown, extent, words, onWords }: ShareLinkRowProps) {
  const made = useShareLink(shown, extent)
  useSpoken(stateWords(made))
  const link = made.type === 'made' && made.link !== null ? withWords(made.link, words) : null
  return (
    <>
      {link === null ? (
        <MissingLink made={made} />
      ) : (
        <LinkField label="Link to this moment" link={link} />
      )}
      <WordFields words={words} onWords={onWords} />
      {link !== null && <EmbedFold fragment={new URL(link).hash} />}
    </>
  )
}

function MissingLink({ made }: { readonly made: ShareLink }) {
  if (made.type === 'failed') return <Problem text={made.problem} />
  if (made.type === 'made') return <p className={styles.text}>{stateWords(made)}</p>
  return (
    <p className={styles.text}>
      Writing the link<span aria-hidden="true">: {Math.round(made.done * 100)} %</span>
    </p>
  )
}

/** The text in place of a missing link. */
function stateWords(made: ShareLink): string {
  if (made.type === 'making') return 'Creating the link…'
  if (made.type === 'failed') return ''
  if (made.link !== null) return 'The link is ready.'
  return 'This run is too long for a link. Share fewer steps, or download it and drop the file on this page to open it.'
}

/** A link with its length, and a button that copies it. If the link is very long, it suggests a file. */
export function LinkField({ label, link }: Readonly<Record<'label' | 'link', string>>) {
  const id = useId()
  const { run, problem } = useRequest()
  return (
    <div className={own.link}>
      <label htmlFor={id} className="kicker">
        {label}
      </label>
      <div className={own.row}>
        <input
          id={id}
          className="field mono"
          readOnly
          value={link}
          onFocus={(event) => event.target.select()}
        />
        <CopyLink link={link} className="btn ink" attempt={run} />
      </div>
      <p className={`kicker ${own.length}`}>
        {link.length > maxLinkLength
          ? `${sizeText(link.length)}: some programs cut off links that are so long. A file always works.`
          : `${link.length} characters. Nothing is sent to a server.`}
      </p>
      <Problem text={problem} />
    </div>
  )
}

function WordFields({ words, onWords }: WordsProps) {
  return (
    <div className={`${own.link} ${own.row}`}>
      {(['title', 'note'] as const).map((name) => (
        <input
          key={name}
          className="field"
          aria-label={`${name === 'title' ? 'Title' : 'Note'} for the reader`}
          placeholder={name === 'title' ? 'Title (optional)' : 'Note (optional)'}
          maxLength={longest[name]}
          value={words[name]}
          onChange={({ target }) => onWords({ ...words, [name]: target.value })}
        />
      ))}
    </div>
  )
}

export function EmbedFold({ fragment }: { readonly fragment: string }) {
  return (
    <details className={`${styles.more} ${own.link}`}>
      <summary>Embed in a page</summary>
      <EmbedCode fragment={fragment} />
    </details>
  )
}

/** The address that opens a run with its author's panel and grain, and in Present if the author is. */
function addressOf(fragment: string, { route, grain }: ViewState): string {
  const panel = panelOf(route)
  const page = `${location.origin}${location.pathname}${route.isPresenting ? '?present' : ''}`
  // The text of a scenario and the report of chaos are not in the link.
  const isKept = panel !== pageOfRun(fragment).tab && panel !== 'scenario' && panel !== 'chaos'
  return `${page}${fragment}${isKept ? `&panel=${panel}` : ''}${grain === 'step' ? '' : `&by=${grain}`}`
}

/** The state of the link. */
type ShareLink =
  | { readonly type: 'making'; readonly done: number }
  /** `link` is null if it would be too long to use. */
  | { readonly type: 'made'; readonly link: string | null }
  | { readonly type: 'failed'; readonly problem: string }

/** A longer run is not even read: finding its quiet stretches would take too long. */
const maxEvents = 500_000

/** Creates the link again whenever what is shared changes. */
function useShareLink(shown: SharedMoment, extent: Extent): ShareLink {
  const stores = useStores()
  async function make(onProgress: (done: number) => void): Promise<ShareLink> {
    const most = extent === 'both' ? maxLinkEvents : maxEvents
    if (eventsIn(shown, extent) > most) return { type: 'made', link: null }
    const last = lastEventOf(shown, extent)
    const short = extent === 'both' ? null : await shortLinkOf(stores.cluster, shown.branch, last)
    const fragment =
      short ??
      (await shareWithoutQuiet(await sharedFrom(stores, shown, extent, onProgress), onProgress))
    const view = stores.viewStore.getState()
    return { type: 'made', link: fragment === null ? null : addressOf(fragment, view) }
  }
  const fail = (error: unknown): ShareLink => ({ type: 'failed', problem: problemText(error) })
  const made = useAsync<ShareLink>([stores, shown, extent], (_, report) =>
    make((done) => report({ type: 'making', done })).catch(fail),
  )
  return made ?? { type: 'making', done: 0 }
}
