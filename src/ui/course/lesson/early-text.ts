/** The text that came with the still of this lesson, before the app. `show-still.ts` leaves it in the page. */
export function earlyText(name: string): string | undefined {
  const tag = document.querySelector<HTMLMetaElement>('meta#lesson-source')
  return tag?.name === name ? tag.content : undefined
}
