import { Dialog, type DialogState } from '../../parts/Dialog'
import styles from '../../parts/Dialog.module.css'
import { Section } from '../../parts/Section'
import text from '../../../../docs/guide/what-is-real.md?raw'

const [title = '', intro, ...blocks] = text.trim().split('\n\n')

/** Shows a page of the manual. */
export function RealDialog({ isOpen, onClose }: DialogState) {
  return (
    <Dialog title={title.replace('# ', '')} isOpen={isOpen} onClose={onClose}>
      <p className={styles.text}>{intro}</p>
      <div className={styles.columns}>
        {blocks.map((heading, i) => {
          const list = blocks[i + 1]
          if (!heading.startsWith('## ') || list === undefined) return null
          return (
            <Section key={heading} title={heading.replace('## ', '')}>
              <ul>{list.split('\n').map(point)}</ul>
            </Section>
          )
        })}
      </div>
    </Dialog>
  )
}

/** A line of a list: `- **The threads.** Each server is a Web Worker.` */
function point(line: string) {
  const [, name, says = ''] = line.split('**')
  return (
    <li key={name} className={styles.text}>
      <b>{name}</b>
      {says}
    </li>
  )
}
