const entry = { x: -9, y: -6.5, width: 18, height: 13, rx: 3 }
const dashed = { ...entry, fill: 'none', strokeDasharray: '3 2' }

const shapes = {
  committed: <rect {...entry} fill="var(--t1)" />,
  stored: <rect {...dashed} stroke="var(--t1)" />,
  changed: (
    <>
      <rect x="-7" y="-5" width="14" height="10" rx="2" fill="var(--t1)" />
      <rect x="-10" y="-8" width="20" height="16" rx="4" fill="none" stroke="var(--text)" />
    </>
  ),
  gone: (
    <>
      <rect {...dashed} stroke="var(--bad)" />
      <path d="M-5 0H5" stroke="var(--bad)" strokeWidth="2" />
    </>
  ),
  matchIndex: <circle r="4.5" fill="var(--text)" />,
  nextIndex: <path d="M0-5l5 9h-10z" fill="var(--text)" />,
  cut: <path d="M-11 0h5M6 0h5M-3-3l6 6m0-6l-6 6" stroke="var(--bad)" strokeWidth="1.75" />,
  lease: (
    <path d="M0-6.5a6.5 6.5 0 1 1-6.5 6.5" fill="none" stroke="var(--text)" strokeWidth="2.5" />
  ),
  timer: (
    <path d="M0-6.5a6.5 6.5 0 1 1-6.5 6.5" fill="none" stroke="var(--muted)" strokeWidth="2.5" />
  ),
}

export type MarkKind = keyof typeof shapes

/** A sample of a mark in the logs or on the stage, for legends. */
export function MarkGlyph({ kind }: { readonly kind: MarkKind }) {
  return (
    <svg width="22" height="18" viewBox="-11 -9 22 18" aria-hidden="true">
      {shapes[kind]}
    </svg>
  )
}
