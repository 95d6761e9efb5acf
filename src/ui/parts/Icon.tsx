import type { ComponentProps } from 'react'

const paths = {
  play: <path d="M5 3.2v9.6L12.8 8z" fill="currentColor" />,
  pause: <path d="M5.5 3.5v9M10.5 3.5v9" strokeWidth="2.5" />,
  replay: <path d="M3 8.5a5 5 0 1 0 1.6-3.7L2.8 6.4M2.6 3v3.6h3.6" />,
  slower: <path d="M3.5 8h9" />,
  faster: <path d="M3.5 8h9M8 3.5v9" />,
  help: <path d="M5.6 6a2.4 2.4 0 1 1 3.3 2.2c-.6.3-.9.7-.9 1.4M8 12.4v.1" />,
  menu: <path d="M2.5 5h11M2.5 11h11" />,
  close: <path d="M4 4l8 8m0-8l-8 8" />,
  ok: <path d="m3 8.5 3.2 3.2L13 4.8" />,
  bad: <path d="M4 4l8 8m0-8l-8 8" />,
  differs: <path d="m8 3 5 5-5 5-5-5z" fill="currentColor" stroke="none" />,
  fit: <path d="M2.5 6V2.5H6M10 2.5h3.5V6M13.5 10v3.5H10M6 13.5H2.5V10" />,
  ring: <circle cx="8" cy="8" r="5.5" strokeDasharray="0.1 4.22" strokeWidth="3" />,
  client: <path d="M3 3.5h10v7H3zM1 13h14" />,
  warn: <path d="M8 2.5 14 13H2zM8 6.5v3M8 11.3v.1" />,
  previousStep: <path d="M10.25 3 5.25 8l5 5" />,
  nextStep: <path d="m5.75 3 5 5-5 5" />,
  start: <path d="M4 3.5v9M12 3.5 7.5 8l4.5 4.5" />,
  end: <path d="M12 3.5v9M4 3.5 8.5 8 4 12.5" />,
  previousMilestone: <path d="M8 3.5 3.5 8 8 12.5M12.5 3.5 8 8l4.5 4.5" />,
  previous: (
    <>
      <path d="M4 3.5v9" />
      <path d="M12.5 3.5v9L6 8z" fill="currentColor" stroke="none" />
    </>
  ),
  next: (
    <>
      <path d="M12 3.5v9" />
      <path d="M3.5 3.5v9L10 8z" fill="currentColor" stroke="none" />
    </>
  ),
  nextMilestone: <path d="M8 3.5 12.5 8 8 12.5M3.5 3.5 8 8l-4.5 4.5" />,
  more: <path d="M3 8h.1M8 8h.1M13 8h.1" strokeWidth="2.5" strokeLinecap="round" />,
} as const

/** An icon in the colour of the text around it. Hidden from screen readers, so its button needs a name. */
export function Icon({ name }: { readonly name: keyof typeof paths }) {
  return (
    <svg className="ic" viewBox="0 0 16 16" aria-hidden="true">
      {paths[name]}
    </svg>
  )
}

/** The logo: five servers, one of which leads. */
export function Logo() {
  return (
    <svg width="24" height="24" viewBox="-12 -12 24 24" fill="var(--text)" aria-hidden="true">
      <circle cx="0" cy="-7.4" r="3.6" />
      <circle cx="7.6" cy="-1.9" r="2.2" />
      <circle cx="4.7" cy="7.1" r="2.2" />
      <circle cx="-4.7" cy="7.1" r="2.2" />
      <circle cx="-7.6" cy="-1.9" r="2.2" />
    </svg>
  )
}

/** A button that shows only a cross, so its `label` must say what it closes or removes. */
export function CloseButton({ label, ...props }: ComponentProps<'button'> & { label: string }) {
  const className = `icon-button ${props.className ?? ''}`
  return (
    <button type="button" aria-label={label} {...props} className={className}>
      <Icon name="close" />
    </button>
  )
}
