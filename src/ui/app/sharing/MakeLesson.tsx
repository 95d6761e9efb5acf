import { useState } from 'react'

import { Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'
import styles from './ShareDialog.module.css'
import type { TypedWords } from './ShareLinkRow'

/** Opens the run as a lesson in the editor. That takes a while if the run is long. */
export function MakeLesson({ words }: { readonly words: TypedWords }) {
  const stores = useStores()
  const { run, problem } = useRequest()
  const [done, setDone] = useState<number | null>(null)
  async function make(): Promise<void> {
    setDone(0)
    const typed = { title: words.title.trim() || null, note: words.note.trim() || null }
    try {
      await (await import('../../actions/make-lesson')).makeLesson(stores, setDone, typed)
    } finally {
      setDone(null)
    }
  }
  return (
    <div className={styles.exports}>
      <button type="button" className="btn" disabled={done !== null} onClick={() => run(make)}>
        {done === null ? 'Make it a lesson' : `Writing ${Math.round(done * 100)} %`}
      </button>
      <span>The whole story as slides that you can edit.</span>
      <Problem text={problem} />
    </div>
  )
}
