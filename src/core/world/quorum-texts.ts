import { isJoint, type Configuration } from '../raft/index'
import { halvesOf, type Half } from './queries'

/** `3 of 5`; during joint consensus `2 of the old 3 and 3 of the new 5`. */
export function quorumText(configuration: Configuration): string {
  return countText(configuration, ({ needed }) => needed)
}

/** A count for each group of voters, in the same form. */
export function countText(
  configuration: Configuration,
  countOf: (half: Half, place: number) => number,
): string {
  return halvesOf(configuration)
    .map((half, place) => {
      const { name, voters } = half
      return `${countOf(half, place)} of ${name === 'voters' ? '' : `the ${name} `}${voters.length}`
    })
    .join(' and ')
}

/** The same after `1 of 5, needs …`, where the total is already named. */
export function neededText(configuration: Configuration): string {
  const [only] = halvesOf(configuration)
  return isJoint(configuration) ? quorumText(configuration) : `${only?.needed ?? 0}`
}
