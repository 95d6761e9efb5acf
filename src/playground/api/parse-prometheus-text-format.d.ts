declare module 'parse-prometheus-text-format' {
  /** Throws if a line is not in the format. */
  export default function parse(text: string): readonly {
    readonly name: string
    readonly type: string
    readonly metrics: readonly { readonly value?: string }[]
  }[]
}
