import { expect, it } from 'vitest'

import { fitLogs, widthBeside, type LogLayout } from './log-layout'

const texts = { valuesLength: 4, notesLength: 0, termLength: 1, head: 'name' } as const

it.each([
  { rows: 1, columns: 4, width: 620, height: 440, form: 'stacked', font: 21 },
  { rows: 5, columns: 5, width: 620, height: 314, form: 'stacked', font: 16 },
  { rows: 9, columns: 5, width: 620, height: 340, form: 'stacked', font: 12 },
  { rows: 3, columns: 9, width: 620, height: 440, form: 'stacked', font: 13 },
  { rows: 5, columns: 5, width: 374, height: 200, form: 'stacked', font: 12 },
  { rows: 5, columns: 4, width: 374, height: 150, form: 'flat', font: 12 },
])(
  '$rows logs of $columns fit into $width × $height as $form, in a font of $font',
  ({ rows, columns, form, font, ...box }) => {
    const widthOf = ({ wide }: LogLayout) => columns * wide
    const layout = fitLogs({ ...texts, rows }, box, widthOf)
    expect(layout).toMatchObject({ form, font })
    expect(widthBeside(layout) + widthOf(layout)).toBeLessThanOrEqual(box.width)
    expect(rows * layout.rowHeight).toBeLessThan(box.height)
  },
)
