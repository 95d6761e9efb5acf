import { expect, it } from 'vitest'

import { fitLogs, widthOfLogs } from './log-layout'

const texts = { commandLength: 3, valuesLength: 6, votersLength: 0, indexLength: 2, termLength: 1 }

it.each([
  { rows: 1, columns: 1, width: 660, height: 440, form: 'stacked' },
  { rows: 7, columns: 12, width: 660, height: 440, form: 'stacked' },
  { rows: 5, columns: 5, width: 390, height: 200, form: 'stacked' },
  { rows: 5, columns: 4, width: 390, height: 150, form: 'inline' },
  { rows: 7, columns: 12, width: 390, height: 200, form: 'term' },
])(
  '$rows logs of $columns fit into $width × $height as $form',
  ({ rows, columns, form, ...box }) => {
    const layout = fitLogs({ ...texts, rows, columns }, box, 52)
    expect(layout.form).toBe(form)
    expect(layout.zoom).toBeGreaterThanOrEqual(0.8)
    expect(widthOfLogs(layout, columns) * layout.zoom).toBeLessThanOrEqual(box.width)
    expect(rows * layout.rowHeight * layout.zoom).toBeLessThan(box.height)
  },
)
