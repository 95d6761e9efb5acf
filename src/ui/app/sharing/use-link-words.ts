import { useState } from 'react'

import { digestText } from '../../../core/lib/digest'
import { wordsIn, type LinkWords } from '../../../playground/sharing/scenario-link'
import { storageKeys } from '../../../runtime/storage/keys'
import { openStored } from '../../../runtime/storage/stored'
import { useStores } from '../../parts/stores'

type Words = Readonly<Record<keyof LinkWords, string>>

const drafts = openStored(storageKeys.linkWords)

/** The title and note for the reader. They begin as those of the open link, and outlast the dialog and a reload. */
export function useLinkWords(): readonly [Words, (words: Words) => void] {
  const { viewStore } = useStores()
  const { route } = viewStore.getState()
  const link = route.page === 'debug' ? (route.link ?? '') : ''
  const cluster = new URLSearchParams(location.search).get('cluster') ?? 'main'
  const draftName = String(digestText(`${location.pathname} ${cluster} ${link}`))
  const [words, setWords] = useState((): Words => {
    const { title, note } = wordsIn(link)
    return drafts.read(draftName) ?? { title: title ?? '', note: note ?? '' }
  })
  function change(typed: Words): void {
    drafts.write(draftName, typed)
    setWords(typed)
  }
  return [words, change]
}
