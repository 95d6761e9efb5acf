import { describe, it } from 'vitest'

import { mitNames, type Part } from './mit-names'

/** A test: its goal, and its code. */
export type Retold = readonly [asks: string, tell: () => void]

/** All tests of one part. The compiler reports missing ones. */
export type PartOf<P extends Part> = Readonly<Record<(typeof mitNames)[P][number], Retold>>

/** Runs the tests of one part in the course's order. */
export function tellPart<P extends Part>(part: P, title: string, tests: PartOf<P>): void {
  describe(`MIT 6.5840 ${part}: ${title}`, () => {
    const names: readonly (typeof mitNames)[P][number][] = mitNames[part]
    for (const name of names) {
      const [asks, tell] = tests[name]
      it(`${name}: ${asks}`, tell)
    }
  })
}
