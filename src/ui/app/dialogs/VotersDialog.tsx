import { useState, type SubmitEvent } from 'react'

import { count } from '../../../core/explain/words'
import { isJoint, majority, type Configuration, type ServerId } from '../../../core/raft/index'
import { configurationIn, serversOf, standingOf } from '../../../core/world/queries'
import { Choices } from '../../parts/Choices'
import { dialogOf, type FormProps } from '../../parts/Dialog'
import styles from '../../parts/Dialog.module.css'
import { roleWords } from '../../parts/server/server-view'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'

function standingText(configuration: Configuration, id: ServerId): string {
  const isLeaving = isJoint(configuration) && !configuration.voters.includes(id)
  const standing = standingOf(configuration, id)
  if (standing !== 'voter') return roleWords[standing]
  return isLeaving ? 'voter until the change is complete' : 'voter'
}

/** Lets the user choose the voters, and how the cluster changes to them. */
export const VotersDialog = dialogOf('Change voters', VotersForm)

const methods = [
  [
    'joint',
    labelOf(
      'Joint consensus',
      'any number of servers; until it is complete, the old and the new majority must agree (§6)',
    ),
  ],
  [
    'single',
    labelOf('One at a time', 'adds or removes one voter, so that majorities overlap (thesis §4.1)'),
  ],
] as const

function labelOf(name: string, note: string | null) {
  return (
    <>
      <b>{name}</b> <span className="muted">{note}</span>
    </>
  )
}

function VotersForm({ onClose }: FormProps) {
  const { clusterStore } = useStores()
  const { send: ask } = useRequest('notice')
  const world = useFrameStore(clusterStore, (state) => state.world, 200)
  const configuration = world === null ? null : configurationIn(world)
  const [before] = useState(configuration?.voters ?? [])
  const [chosen, setChosen] = useState<readonly string[]>(before)
  const [picked, setPicked] = useState<How | null>(null)
  const servers = serversOf(world)
  const voters = servers.filter((id) => chosen.includes(id))
  const change = changeOf(before, voters)
  const how = picked ?? change.how
  const onSubmit = (event: SubmitEvent) => {
    event.preventDefault()
    ask({ type: 'changeVoters', server: null, how, voters })
    onClose()
  }
  return (
    <form onSubmit={onSubmit}>
      <Choices
        legend="New voters"
        options={servers.map((id) => [
          id,
          labelOf(id, configuration && standingText(configuration, id)),
        ])}
        chosen={voters}
        onChoose={(id) =>
          setChosen(chosen.includes(id) ? chosen.filter((other) => other !== id) : [...chosen, id])
        }
      />
      <Choices legend="Method" options={methods} chosen={how} onChoose={setPicked} />
      <p className={styles.text} role="note">
        {configuration !== null && isJoint(configuration)
          ? 'Another change is in progress, so a new one will be refused. '
          : ''}
        {change.sentence}{' '}
        {how === 'single' &&
          change.moves > 1 &&
          'This changes several voters, so one at a time will be refused.'}
      </p>
      <div className={styles.row}>
        <button
          type="submit"
          className="btn ink"
          disabled={change.moves === 0 || voters.length === 0}
        >
          Change
        </button>
        <button type="button" className="btn" onClick={onClose}>
          Cancel
        </button>
      </div>
    </form>
  )
}

type How = 'single' | 'joint'

/** A change from the current voters to the chosen ones. */
export interface VotersChange {
  /** The number of voters added or removed. */
  readonly moves: number
  /** The kind of membership change that this number needs. */
  readonly how: How
  readonly sentence: string
}

export function changeOf(before: readonly string[], after: readonly string[]): VotersChange {
  const coming = after.filter((id) => !before.includes(id))
  const going = before.filter((id) => !after.includes(id))
  const moves = coming.length + going.length
  const how = moves > 1 ? 'joint' : 'single'
  if (after.length === 0) return { moves, how, sentence: 'Choose at least one voter.' }
  if (moves === 0) return { moves, how, sentence: 'These are the current voters.' }
  const parts = [
    ...(coming.length > 0 ? [`adds ${coming.join(' ')}`] : []),
    ...(going.length > 0 ? [`removes ${going.join(' ')}`] : []),
  ]
  const now = `${majority(before)} of ${before.length}`
  const then = `${majority(after)} of ${count(after.length, 'voter')}`
  return {
    moves,
    how,
    sentence: `This ${parts.join(' and ')}. A majority is ${now} now, and ${then} afterwards.`,
  }
}
