import { useEffect, type ReactNode } from 'react'

import styles from './Embed.module.css'
import { tell, useCommands } from './use-frame'

interface FramedProblemProps {
  readonly text: string
  /** What the reader sees, if that is more than the text. */
  readonly children?: ReactNode
}

/** Says why the link could not be opened, to the reader and to the page around the frame. */
export function FramedProblem({ text, children = text }: FramedProblemProps) {
  const fail = () => tell({ raft: 'problem', text })
  const commands = { goTo: fail, move: fail, play: fail, pause: fail }
  useCommands({ step: 0, steps: 0, text, isPlaying: false, ...commands })
  useEffect(() => tell({ raft: 'problem', text }), [text])
  return (
    <section className={styles.problem} aria-label="What happens" data-panel="narration">
      {children}
    </section>
  )
}
