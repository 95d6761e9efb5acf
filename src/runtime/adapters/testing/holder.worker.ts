import { acquireServerLock } from '../lock-web'

export interface Hold {
  readonly name: string
  /** Whether to use Web Locks. */
  readonly hasWebLocks: boolean
}

/** Acquires a lock, reports it, and holds the lock until the thread is killed. */
addEventListener('message', ({ data: { name, hasWebLocks } }: MessageEvent<Hold>) => {
  if (!hasWebLocks) Object.defineProperty(self, 'navigator', { value: {} })
  void acquireServerLock(name).then(() => postMessage('held'))
})
