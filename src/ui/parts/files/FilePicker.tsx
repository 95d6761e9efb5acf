import type { ComponentProps } from 'react'

interface FilePickerProps extends Pick<ComponentProps<'input'>, 'ref' | 'accept' | 'aria-label'> {
  readonly onPick: (file: File) => void
}

/** A hidden file input, which a button opens by its `ref`. The same file can be picked twice in a row. */
export function FilePicker({ onPick, ...attributes }: FilePickerProps) {
  return (
    <input
      type="file"
      hidden
      {...attributes}
      onChange={({ target }) => {
        const file = target.files?.[0]
        if (file !== undefined) onPick(file)
        target.value = ''
      }}
    />
  )
}
