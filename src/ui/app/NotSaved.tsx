import { useState } from 'react'
import { useStore } from 'zustand'

import { unsavedWork, type Work } from '../../runtime/storage/work-writer'
import { saveFile } from '../parts/files/save-file'
import { CloseButton, Icon } from '../parts/Icon'
import { MenuButton, MenuItem } from '../parts/menu/MenuButton'
import { useRequest } from '../parts/use-request'
import styles from './Notices.module.css'

const storageIsFull = 'The browser’s storage is full or blocked.'

/** Names the work that the browser has refused to store, and offers it as files. Once dismissed, it returns with other work. */
export function NotSaved() {
  const works = useStore(unsavedWork)
  const [dismissed, setDismissed] = useState<readonly string[]>([])
  const ids = works.map(({ id }) => id)
  // Work that has been saved since is reported again if it fails again.
  if (dismissed.some((id) => !ids.includes(id)))
    setDismissed(dismissed.filter((id) => ids.includes(id)))
  if (ids.every((id) => dismissed.includes(id))) return null
  return (
    <section
      className={`${styles.notice} ${styles.unsaved}`}
      data-kind="problem"
      aria-label="Not saved"
    >
      <Icon name="warn" />
      <p role="alert">
        <b>Not saved:</b> {wordsFor(works)}. {works.at(-1)?.why ?? storageIsFull}
      </p>
      <Download works={works} />
      <CloseButton label="Dismiss: Not saved" onClick={() => setDismissed(ids)} />
    </section>
  )
}

/** It names only the work that has failed last, so that it leaves room on a phone. */
function wordsFor(works: readonly Work[]): string {
  const last = works.at(-1)?.what ?? ''
  return works.length === 1 ? last : `${last}, and ${works.length - 1} more`
}

/** Each file needs a click of its own, because browsers hold back a second download. */
function Download({ works }: { readonly works: readonly Work[] }) {
  const { run } = useRequest('notice')
  function download(work: Work): void {
    run(async () => {
      const file = await work.file()
      saveFile(file, file.name)
    })
  }
  const [first] = works
  if (first !== undefined && works.length === 1)
    return (
      <button type="button" className="btn" onClick={() => download(first)}>
        Download
      </button>
    )
  return (
    <MenuButton name="Download">
      {works.map((work) => (
        <MenuItem key={work.id} label={work.what} onChoose={() => download(work)} />
      ))}
    </MenuButton>
  )
}
