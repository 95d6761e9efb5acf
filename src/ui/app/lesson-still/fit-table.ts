import {
  fitLogs,
  variablesOf,
  widthBeside,
  type LogContent,
  type LogLayout,
} from '../../picture/logs/log-layout'

/** The space beside the table, as in `useGrid`. */
const sideMargins = 16

/** Gives logs that were drawn for another size the font and the rows that `Logs` will choose. Their columns grow with the font. */
export function fitTable(logs: HTMLElement, content: LogContent): void {
  const table = logs.querySelector('table')
  if (table === null) return
  const room = { width: logs.clientWidth - sideMargins, height: logs.clientHeight }
  const pitch = parseFloat(logs.style.getPropertyValue('--pitch'))
  const widthIn = ({ wide }: LogLayout, { style }: HTMLElement) =>
    (parseFloat(style.width) * wide) / pitch
  const sized = [...table.querySelectorAll<HTMLElement>('[style^=width]')]
  const columns = sized.filter((part) => part.matches('thead *'))
  const columnsWidth = (each: LogLayout) =>
    columns.reduce((sum, column) => sum + widthIn(each, column), 0)
  const layout = fitLogs(content, room, columnsWidth, 'readable')
  if (layout.form === logs.dataset['form']) {
    table.style.width = `${widthBeside(layout) + columnsWidth(layout)}px`
    for (const part of sized) part.style.width = `${widthIn(layout, part)}px`
    for (const [name, value] of Object.entries(variablesOf(layout)))
      logs.style.setProperty(name, String(value))
  }
  table.parentElement?.style.removeProperty('width')
  // In a box that is too small, the app will draw other cells.
  table.style.zoom = String(
    Math.min(1, room.width / table.scrollWidth, (room.height + 2) / table.offsetHeight),
  )
}

/** Whether the box is so low that a cell has its term beside its command. */
export function needsFlatCells(logs: HTMLElement, content: LogContent): boolean {
  const room = { width: logs.clientWidth, height: logs.clientHeight }
  return fitLogs(content, room, () => 0, 'readable').form === 'flat'
}
