import { loadOf, type LoadCounts } from '../../../../playground/store/load-store'
import { ActionButton } from '../../../actions/ActionButton'
import { offerOf, type Action } from '../../../actions/action'
import { toolActions, useToolSubject, type ToolSubject } from '../../../actions/tool-actions'
import { usePerform } from '../../../actions/use-perform'
import controls from '../../../parts/Controls.module.css'
import { Problem } from '../../../parts/Problem'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'

/** Sends many puts to the cluster, so that there is something that could be lost. */
export function LoadSection() {
  const counts = useFrameStore(loadOf(useStores().cluster).store, (state) => state.counts)
  const subject = useToolSubject()
  const { perform, problem } = usePerform()
  const button = (action: Action<ToolSubject>, isPressed?: boolean) => (
    <ActionButton
      className={controls.small}
      aria-pressed={isPressed}
      offer={offerOf(action, subject)}
      perform={perform}
    />
  )
  return (
    <div className={controls.form}>
      <p className={controls.say}>Puts go to twenty keys. The load goes on after you close this.</p>
      <div className={controls.row}>
        {button(toolActions.lightLoad, subject.loadRate === 2)}
        {button(toolActions.heavyLoad, subject.loadRate === 10)}
        {button(toolActions.burst)}
      </div>
      <Problem text={problem} />
      {counts.asked > 0 && (
        <p>
          {counts.asked} puts sent: {summary(counts)}
        </p>
      )}
    </div>
  )
}

function summary({ asked, done, unknown, refused }: LoadCounts): string {
  const waiting = asked - done - unknown - refused
  return [
    `${done} done`,
    ...(waiting > 0 ? [`${waiting} waiting`] : []),
    ...(unknown > 0 ? [`${unknown} unknown`] : []),
    ...(refused > 0 ? [`${refused} refused`] : []),
  ].join(', ')
}
