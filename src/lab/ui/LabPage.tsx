import { formatRoute, tracePage, workshopPage } from '../../route'
import { Card, ListPage } from '../../ui/course/pages/CourseList'
import listStyles from '../../ui/course/pages/CourseList.module.css'
import styles from './LabPage.module.css'

/** The page behind the header's Lab. It offers the workshop and Check, and loads neither. */
export function LabPage() {
  return (
    <ListPage>
      <h1>Lab</h1>
      <p className={listStyles.intro}>Two tools for a Raft of your own.</p>
      <ul className={`${listStyles.cards} ${styles.tools}`}>
        <Card
          href={formatRoute(workshopPage())}
          mark="workshop"
          note="Workshop"
          title="Write a Raft"
          about="Repair a Raft or write one in JavaScript, and see it run under faults."
        />
        <Card
          href={formatRoute(tracePage())}
          mark="check"
          note="Check"
          title="Check a trace or a history"
          about="Find the first forbidden message of a Raft in any language, or a wrong answer that its clients got."
        />
      </ul>
    </ListPage>
  )
}
