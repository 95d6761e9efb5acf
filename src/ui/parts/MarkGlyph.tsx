const entry = { x: -10, y: -8, width: 20, height: 11, rx: 2 }
const filled = <rect {...entry} fill="var(--t1)" stroke="var(--cell-edge)" />
const bar = <path d="M-10 6.5h20" stroke="var(--text)" strokeWidth="3" />
const retry = (
  <path
    d="M4 1.2a4.2 4.2 0 1 1-1-4L4.3-1.6M4.5-4.6v3.2H1.3"
    fill="none"
    stroke="currentColor"
    strokeWidth="1.3"
  />
)

const shapes = {
  retry,
  snapshot: (
    <>
      <path d="M-10-6h20m-20 3.5h20M-10 1h20" stroke="var(--muted)" strokeWidth="1.5" />
      {bar}
    </>
  ),
  committed: (
    <>
      {filled}
      {bar}
    </>
  ),
  unknown: (
    <>
      {filled}
      <path d="M-10 5h20m-20 3h20" stroke="var(--text)" />
    </>
  ),
  stored: <rect {...entry} y={-6} fill="none" stroke="var(--text)" strokeDasharray="3 2" />,
  term: (
    <>
      <rect {...entry} height={16} fill="var(--t1)" />
      <text y="4" fontSize="11" textAnchor="middle" fill="var(--on-strong)">
        1
      </text>
    </>
  ),
  matchIndex: <circle r="4.5" fill="var(--leader)" />,
  nextIndex: <path d="M0-5l5 9h-10z" fill="var(--leader)" />,
  cut: <path d="M-11 0h5M6 0h5M-3-3l6 6m0-6l-6 6" stroke="var(--bad)" strokeWidth="1.75" />,
  lease: <path d="M0-6.5a6.5 6.5 0 1 1-6.5 6.5" fill="none" stroke="var(--ok)" strokeWidth="2.5" />,
  timer: (
    <path d="M0-6.5a6.5 6.5 0 1 1-6.5 6.5" fill="none" stroke="var(--muted)" strokeWidth="2.5" />
  ),
}

export type MarkKind = keyof typeof shapes

/** The sign of a command that a client has sent again. */
export function RetryGlyph() {
  return (
    <svg width="11" height="11" viewBox="-5.5 -5.5 11 11" aria-hidden="true">
      {retry}
    </svg>
  )
}

/** A sample of a mark in the logs or on the stage, for legends. */
export function MarkGlyph({ kind }: { readonly kind: MarkKind }) {
  return (
    <svg width="22" height="18" viewBox="-11 -9 22 18" aria-hidden="true">
      {shapes[kind]}
    </svg>
  )
}
