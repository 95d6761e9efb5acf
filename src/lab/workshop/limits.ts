/** What the engine refuses or cuts off, so that a learner's code can't use up the page's time or memory. */
export const limits = {
  /** Of the learner's file. */
  codeCharacters: 100_000,
  /** Of one message or one `persist`, as JSON. */
  messageCharacters: 100_000,
  /** Of `send`, `persist`, `apply` and `setTimer` in one handler. */
  callsPerHandler: 1000,
  messagesPerRun: 20_000,
  messagesIn100Ms: 1000,
  /** A longer timer never fires, so setting one cancels the timer. */
  timerMs: 60_000,
  /** Of one server at a time. */
  timers: 1000,
  /** Of a timer's name or a message's type. */
  nameCharacters: 100,
  /** Of `console.log` in the step that fails, and in all others together. Further output is left out, and the trace says so. */
  consoleLines: 500,
  consoleLineCharacters: 300,
  traceCharacters: 10_000_000,
} as const
