// First, because it loads the site's styles before all components.
import { button, openSite, type OpenedSite } from '../app/testing/open-site'

import { describe, expect, it } from 'vitest'
import { page } from 'vitest/browser'

import { first, shows, type Size } from '../app/testing/laid-out-page'
import { pileUpFaults } from './testing/many-faults'
import { overprintsIn } from './testing/overprints'

const sizes: readonly Size[] = [
  [1280, 720],
  [390, 844],
  [844, 390],
]

const five = 'cluster S1 S2 S3 S4 S5'

/** Scenarios that end in a crowded picture, each with words that its rows show. */
const pictures = [
  { lines: `${five}; timeout S1; timeout S3; deliver RV S1>S2; deliver RV S3>S4`, words: 'voted' },
  {
    lines: `${five}; timeout S1; settle; put A x=1 @S1; settle; part S1,S2|S3,S4,S5; put B basket=twelve_red_apples @S1; put C y=2 @S1; settle; timeout S3; settle; put D x=3 @S3`,
    words: /baske.*x=3/u,
  },
]

describe.each(sizes)('nothing overprints and no row’s words are cut off, at %i×%i,', (...size) => {
  it('in a split vote and in a partition', async () => {
    const site = await openSite('#/sandbox', { size })
    for (const { lines, words } of pictures) {
      await play(site, lines)
      await shows('[aria-label=Logs]', words)
      await expect.poll(flaws).toEqual([])
    }
  })

  it('among nine servers with eleven faults, which a menu ends', async () => {
    const site = await openSite('#/sandbox', { size })
    await play(site, `${five} S6 S7 S8 S9; opt noop=true; ready`)
    await pileUpFaults(site)
    await button('11 faults').click()
    await page.getByRole('menuitem', { name: 'S4 clock 2×' }).click()
    await shows('[data-faults]', '10 faults')
    await expect.poll(flaws).toEqual([])
  })
})

async function play({ raft }: OpenedSite, lines: string): Promise<void> {
  await raft.scenario(lines.replaceAll('; ', '\n'))
}

function flaws(): readonly string[] {
  // On a phone, the entries may take all the room of the words.
  expect(first('[aria-label=Logs]').querySelector('[data-words] > *, [data-entry]')).not.toBeNull()
  return overprintsIn(document.body)
}
