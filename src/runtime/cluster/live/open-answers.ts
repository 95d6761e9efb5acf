import { RequestError } from '../../../core/lib/request-error'

/**
 * Answers from threads that may be ended at any moment. A thread that was ended never answers, so
 * its callers must be released.
 */
export interface OpenAnswers {
  /** Throws after `end`. */
  check(): void
  /** Resolves with the answer, or rejects if `end` is called first. */
  orEnd<T>(answer: Promise<T>): Promise<T>
  /** Rejects all pending and future answers. */
  end(reason: string): void
}

export function createOpenAnswers(): OpenAnswers {
  const waiting = new Set<(error: Error) => void>()
  let ended: Error | null = null
  return {
    check() {
      if (ended !== null) throw ended
    },
    orEnd: (answer) =>
      new Promise((resolve, reject) => {
        if (ended !== null) return reject(ended)
        waiting.add(reject)
        answer.then(resolve, reject).finally(() => waiting.delete(reject))
      }),
    end(reason) {
      ended = new RequestError(reason)
      for (const reject of waiting) reject(ended)
      waiting.clear()
    },
  }
}
