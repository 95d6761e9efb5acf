import { glossary } from '../../../course/lesson/glossary'
import { Dialog, type DialogState } from '../../parts/Dialog'
import styles from './Glossary.module.css'
import { Source } from './Source'

/** All words of the course. */
export function GlossaryDialog(props: DialogState) {
  return (
    <Dialog title="Glossary" {...props}>
      <dl className={styles.list}>
        {glossary
          .toSorted((a, b) => a.word.localeCompare(b.word, 'en'))
          .map(({ word, meaning, source }) => (
            <div key={word}>
              <dt>{word}</dt>
              <dd>
                {meaning} <Source text={source} />
              </dd>
            </div>
          ))}
      </dl>
    </Dialog>
  )
}
