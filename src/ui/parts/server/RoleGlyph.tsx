import type { DrawnRole } from './server-view'

/**
 * The symbol of a server's role: a filled disc with a crown for the leader, a dashed ring for a candidate
 * (dotted before the election), a plain ring for a follower, a dashed square for a learner, faded if it is not
 * a member, crossed out in red if it is down.
 */
export function RoleGlyph({
  role,
  size = 16,
}: {
  readonly role: DrawnRole
  readonly size?: number
}) {
  return (
    <svg width={size} height={size} viewBox="0 0 16 16" aria-hidden="true" style={{ flex: 'none' }}>
      {shapes[role]}
    </svg>
  )
}

const line = { fill: 'none', stroke: 'var(--strong, var(--muted))', strokeWidth: 1.75 }
const ring = { ...line, cx: 8, cy: 8, r: 6.5 }
const brokenRing = { ...ring, strokeWidth: 2.4, pathLength: 24 }
const square = { ...line, x: 2, y: 2, width: 12, height: 12, rx: 2.5 }

const shapes = {
  leader: (
    <>
      <circle cx="8" cy="8" r="7.5" fill="var(--strong, var(--text))" />
      <path
        transform="translate(8 8.7) scale(.46)"
        fill="var(--on-strong)"
        d="M-9 5V-4l4.4 3.4L0-7l4.6 6.4L9-4v9z"
      />
    </>
  ),
  candidate: <circle {...brokenRing} strokeDasharray="1.8 1.2" />,
  preCandidate: <circle {...brokenRing} strokeLinecap="round" strokeDasharray="0 2.4" />,
  follower: <circle {...ring} />,
  learner: <rect {...square} pathLength="48" strokeDasharray="4 2" />,
  outside: <circle {...ring} stroke="var(--muted)" strokeWidth="0.9" opacity="0.75" />,
  down: (
    <>
      <circle {...ring} stroke="var(--bad)" strokeWidth="1.25" />
      <path d="m5 5 6 6m0-6-6 6" stroke="var(--bad)" strokeWidth="1.75" />
    </>
  ),
}
