import type { ComponentProps } from 'react'

/** A button that shows only a sign, for a row with the class `tools`. */
export function Tool({
  name,
  ...attributes
}: ComponentProps<'button'> & { readonly name: string }) {
  return <button type="button" aria-label={name} title={name} {...attributes} />
}
