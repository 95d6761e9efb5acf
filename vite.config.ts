import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'

import { createChunkNames } from './scripts/bundles.ts'
import { createLicenses } from './scripts/licenses.mjs'
import { scriptText } from './scripts/script-text.mjs'
import { css, sitePlugins } from './scripts/site-build.ts'

const licenses = createLicenses()

/** Builds the site. Its paths are relative, so it works under any path of a static host. */
export default defineConfig({
  base: './',
  plugins: [
    react(),
    sitePlugins(),
    scriptText(() => [licenses.collect()]),
    licenses.collect(),
    licenses.emit(),
  ],
  css,
  worker: { format: 'es', plugins: () => [licenses.collect()] },
  build: {
    target: 'es2022',
    modulePreload: { polyfill: false },
    // `npm run size` checks the size.
    reportCompressedSize: false,
    chunkSizeWarningLimit: 1000,
    rolldownOptions: {
      // `scripts/bundles.ts` decides where a module goes, and the first frame is meant to take time.
      // React Flow brings a directive for a compiler that we don't use.
      checks: {
        ineffectiveDynamicImport: false,
        bundlerTimings: false,
        moduleLevelDirective: false,
      },
      output: {
        // The first page carries the names of all lazy files, and hashes don't compress.
        chunkFileNames: 'assets/[name]-[hash:7].js',
        assetFileNames: 'assets/[name]-[hash:6][extname]',
        codeSplitting: {
          groups: [{ name: createChunkNames(), debugName: 'bundles' }],
          includeDependenciesRecursively: false,
        },
      },
    },
  },
})
