import { useEffect, useEffectEvent } from 'react'

/** Listens to an event of the document while the component is mounted. */
export function useDocumentEvent<Type extends keyof DocumentEventMap>(
  type: Type,
  listener: (event: DocumentEventMap[Type]) => void,
): void {
  const onEvent = useEffectEvent(listener)
  useEffect(() => {
    document.addEventListener(type, onEvent)
    return () => document.removeEventListener(type, onEvent)
  }, [type])
}
