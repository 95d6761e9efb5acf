import { useEffect } from 'react'

import styles from './Embed.module.css'
import { tell, useCommands } from './use-frame'

/** Says why the link could not be opened, to the reader and to the page around the frame. */
export function FramedProblem({ text }: { readonly text: string }) {
  const fail = () => tell({ raft: 'problem', text })
  const moves = { goTo: fail, next: fail, previous: fail, play: fail, pause: fail }
  useCommands({
    step: 0,
    steps: 0,
    text,
    isPlaying: false,
    ...moves,
    nextStep: fail,
    previousStep: fail,
  })
  useEffect(() => tell({ raft: 'problem', text }), [text])
  return (
    <section className={styles.problem} aria-label="What happens" data-panel="narration">
      {text}
    </section>
  )
}
