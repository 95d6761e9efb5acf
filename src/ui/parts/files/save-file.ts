/** Downloads a file. */
export function saveFile(file: Blob, name: string): void {
  const address = URL.createObjectURL(file)
  const link = document.createElement('a')
  link.href = address
  link.download = name
  link.click()
  // Frees the memory once the browser has certainly started the download.
  setTimeout(() => URL.revokeObjectURL(address), 10_000)
}
