import { useState } from 'react'

import { wordsIn, type LinkWords } from '../../../playground/debug/sharing/scenario-link'
import { useStores, type Stores } from '../../parts/stores'

type Words = Readonly<Record<keyof LinkWords, string>>

/** What was last typed on a page, and the link that was open then. */
const drafts = new WeakMap<Stores['viewStore'], { readonly link: string; readonly words: Words }>()

/** The title and note for the reader. They begin as those of the open link, and outlast the dialog. */
export function useLinkWords(): readonly [Words, (words: Words) => void] {
  const { viewStore } = useStores()
  const { route } = viewStore.getState()
  const link = route.page === 'debug' ? (route.link ?? '') : ''
  const [words, setWords] = useState((): Words => {
    const draft = drafts.get(viewStore)
    if (draft?.link === link) return draft.words
    const { title, note } = wordsIn(link)
    return { title: title ?? '', note: note ?? '' }
  })
  function change(typed: Words): void {
    drafts.set(viewStore, { link, words: typed })
    setWords(typed)
  }
  return [words, change]
}
