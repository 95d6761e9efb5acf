import { useScaledSize } from '../../parts/use-size'
import { EndFaultChip, EndFaultMenu } from './EndFaultChip'
import { WorldFaults } from '../../picture/rows/WorldFaults'

/** The width of a letter of a fault's chip, in pixels. */
const chipLetter = 7

/** A chip that ends each fault, or one menu if the chips don't fit into their box. */
export function SandboxFaults({ className }: { readonly className?: string | undefined }) {
  const [box, size] = useScaledSize<HTMLDivElement>()
  const room = size === null || size.width === 0 ? Infinity : size.width / chipLetter
  return (
    <div ref={box} className={className}>
      <WorldFaults Chip={EndFaultChip} Summary={EndFaultMenu} room={room} />
    </div>
  )
}
