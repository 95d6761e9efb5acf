import {
  breakpointText,
  type SetBreakpoint,
} from '../../../playground/debug/breakpoints/breakpoint'
import { lessonFiles, readLesson } from '../../../course/lesson/course'
import { navigate } from '../../../playground/store/navigate'
import { lessonPage } from '../../../playground/store/route'
import { select } from '../../../playground/store/selection-store'
import { changeSide } from '../../../core/world/partition'
import { configurationIn, standingOf } from '../../../core/world/queries'
import type { Request } from '../../../core/world/request'
import type { ServerSlot, World } from '../../../core/world/world'
import {
  actions,
  crashOrRestart,
  cutOrHeal,
  isPossible,
  timeOut,
  type Action,
  type ActionState,
} from '../../actions/actions'
import { canPopOut, popOut } from '../../actions/pop-out'
import { healAll } from '../../picture/faults/active-faults'

/** An action that the palette can show. */
export type NamedAction = Action & { readonly label: string }

/** All actions that are possible now: first for the page, then for each server, the links and the cluster. */
export function paletteActions(
  state: ActionState,
  breakpoints: readonly SetBreakpoint[],
): readonly NamedAction[] {
  const { world, isBusy } = state
  return [
    ...Object.values<Action>(actions)
      .filter(isNamed)
      .filter((each) => isPossible(each, state)),
    ...lessonFiles.map(
      (file) =>
        ({
          label: `Lesson: ${readLesson(file).title}`,
          run({ viewStore }) {
            navigate(viewStore, lessonPage(file.name))
          },
        }) satisfies NamedAction,
    ),
    ...(isBusy ? [] : breakpoints).map(
      ({ breakpoint }) =>
        ({
          label: `Run until ${breakpointText(breakpoint)}`,
          run: ({ attempt, cluster }) => attempt(() => cluster.runUntil(breakpoint)),
        }) satisfies NamedAction,
    ),
    ...(world === null
      ? []
      : [
          ...Object.values(world.servers).flatMap((slot) => serverActions(world, slot)),
          ...clusterActions(world),
        ]),
  ]
}

function isNamed(action: Action): action is NamedAction {
  return action.label !== undefined
}

/** The actions whose labels contain every typed word. Those where the words begin a word of the label come first. */
export function filterActions(all: readonly NamedAction[], text: string): readonly NamedAction[] {
  const wanted = text
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '')
  const found = all.flatMap((action) => {
    const label = action.label.toLowerCase()
    if (!wanted.every((each) => label.includes(each))) return []
    const misses = wanted.filter((each) => !` ${label}`.includes(` ${each}`)).length
    return [{ action, misses }]
  })
  return found.toSorted((a, b) => a.misses - b.misses).map(({ action }) => action)
}

const asks = (label: string, ...requests: readonly Request[]): NamedAction => ({
  label,
  requests: () => requests,
})

function serverActions(world: World, { id: server, status, server: running }: ServerSlot) {
  const standing = standingOf(configurationIn(world), server)
  const isLeader = running?.raft.role.type === 'leader'
  const all: NamedAction[] = [
    {
      label: `Select ${server}`,
      run: ({ viewStore }) => select(viewStore, { type: 'server', server }),
    },
    asks(`${running === null ? 'Restart' : 'Crash'} ${server}`, crashOrRestart(world, server)),
  ]
  if (status === 'frozen') all.push(asks(`Thaw ${server}`, { type: 'thaw', server }))
  else if (running !== null) all.push(asks(`Freeze ${server}`, { type: 'freeze', server }))
  if (status === 'up') {
    const label = isLeader ? `Send ${server}’s heartbeats` : `Time out ${server}`
    all.push(asks(label, ...timeOut(world, server)))
    all.push(asks(`Compact ${server}`, { type: 'snapshot', server }))
    if (!isLeader && standing === 'voter')
      all.push(asks(`Make ${server} leader`, { type: 'transfer', server: null, to: server }))
  }
  if (canPopOut(server))
    all.push({
      label: `Pop out ${server} into a window`,
      run: ({ clusterStore }) => popOut([server], clusterStore),
    })
  const toOtherSide = changeSide(world, server)
  if (toOtherSide.length > 0) all.push(asks(`Move ${server} to the other side`, ...toOtherSide))
  if (standing === 'voter') all.push(asks(`Demote ${server}`, { type: 'demote', server }))
  else all.push(asks(`Promote ${server}`, { type: 'promote', server }))
  if (standing !== 'outside') all.push(asks(`Remove ${server}`, { type: 'removeServer', server }))
  return all
}

function clusterActions(world: World): readonly NamedAction[] {
  const ids = Object.values(world.servers).map(({ id }) => id)
  const pairs = ids.flatMap((a, i) => ids.slice(i + 1).map((b) => ({ a, b })))
  const healing = healAll(world)
  return [
    asks(
      'Heal all links',
      ...(healing.length > 0 ? healing : [{ type: 'heal', from: null, to: null } as const]),
    ),
    ...pairs.map(({ a, b }) => {
      const requests = cutOrHeal(world, a, b)
      return asks(`${requests[0]?.type === 'heal' ? 'Heal' : 'Cut'} ${a} – ${b}`, ...requests)
    }),
    asks('Add server', { type: 'addServer', as: 'voter' }),
    asks('Add learner', { type: 'addServer', as: 'learner' }),
    world.disk === 'auto'
      ? asks('Disk writes: manual', { type: 'setDisk', disk: 'hand' })
      : asks('Disk writes: automatic', { type: 'setDisk', disk: 'auto' }),
  ]
}
