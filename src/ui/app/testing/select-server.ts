import type { OpenedApp } from './open-app'

/** Selects by its key the server that a menu's item names, such as "Crash S2". Does nothing if the item names none. */
export async function selectServerOf({ user }: OpenedApp, item: string): Promise<void> {
  const number = /S(\d)/u.exec(item)?.[1]
  if (number !== undefined) await user.keyboard(number)
}
