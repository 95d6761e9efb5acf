// The build puts these above the text of the service worker (`scripts/site-build.ts`).
declare const files: readonly string[]
declare const tools: Readonly<Record<string, readonly string[]>>
declare const extras: readonly string[]
declare const version: string
