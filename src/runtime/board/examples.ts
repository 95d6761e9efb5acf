import { boardOfLogs, type Board } from './board'

/** The logs of the paper's figures, from the top row down. */
export const exampleBoards: readonly { readonly name: string; readonly board: Board }[] = [
  {
    name: 'Figure 6',
    board: boardOfLogs([
      [1, 1, 1, 2, 3, 3, 3, 3],
      [1, 1, 1, 2, 3],
      [1, 1, 1, 2, 3, 3, 3, 3],
      [1, 1],
      [1, 1, 1, 2, 3, 3, 3],
    ]),
  },
  {
    name: 'Figure 7',
    board: boardOfLogs([
      [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
      [1, 1, 1, 4, 4, 5, 5, 6, 6],
      [1, 1, 1, 4],
      [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
      [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
      [1, 1, 1, 4, 4, 4, 4],
      [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
    ]),
  },
  { name: 'Figure 8 (c)', board: boardOfLogs([[1, 2, 4], [1, 2], [1, 2], [1], [1, 3]]) },
  { name: 'Figure 8 (e)', board: boardOfLogs([[1, 2, 4], [1, 2, 4], [1, 2, 4], [1], [1, 3]]) },
]
