import { useState } from 'react'

import { storyOf } from '../../../playground/story/story'
import { shownBranch } from '../../../playground/store/debug-store'
import { formatRoute } from '../../../route'
import { EmbedCode } from '../../playground/sharing/EmbedCode'
import { CopyLink } from '../../parts/CopyLink'
import { Dialog } from '../../parts/Dialog'
import styles from '../../parts/Dialog.module.css'
import { Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'
import { MakeLesson } from './MakeLesson'
import { OpenButton } from './OpenButton'
import own from './ShareDialog.module.css'
import { ShareExports } from './ShareExports'
import { ShareExtent } from './ShareExtent'
import { ShareLinkRow } from './ShareLinkRow'
import { firstExtent, shownNow, type Extent } from '../../playground/sharing/shared-from'
import { useLinkWords } from './use-link-words'

interface ShareDialogProps {
  readonly isOpen: boolean
  readonly onClose: () => void
}

/** Shares the shown run as a link or as files, and opens shared files. */
export function ShareDialog({ isOpen, onClose }: ShareDialogProps) {
  return (
    <Dialog title="Share" isOpen={isOpen} onClose={onClose}>
      <ShareForm onClose={onClose} />
    </Dialog>
  )
}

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
      <details className={own.fold}>
        <summary>Embed in a page</summary>
        <EmbedCode fragment={fragment} />
      </details>
    </div>
  )
}

/** Shares the run as it was when the dialog was opened, even if the cluster runs on. */
function ShareForm({ onClose }: Pick<ShareDialogProps, 'onClose'>) {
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
          <details className={own.fold}>
            <summary>Save as a file</summary>
            <ShareExports shown={shown} extent={extent} />
          </details>
        </>
      )}
      <OpenButton onOpened={onClose} />
    </>
  )
}
