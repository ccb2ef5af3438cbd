/** Builds the document in which applications run. Its policy forbids requests, so all its code is inline. */
import { bundle } from './browserLibrary.ts'
import type { Plugin } from 'vite'

export const APP_FRAME_FILE = 'app-frame.html'

async function buildDocument(collectLicences: Plugin) {
  const bridge = await bundle('src/library/frame/bridge.ts', 'iife', {}, collectLicences)
  const loader = await bundle('src/library/frame/loader.ts', 'iife', { __APP_BRIDGE__: bridge }, collectLicences)
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="color-scheme" content="light dark">
<title>Application · Quorumble</title>
<style>iframe { position: fixed; inset: 0; width: 100%; height: 100%; border: 0; background: Canvas }</style>
<body>
<script>${loader.replaceAll('</script', '<\\/script')}</script>
</html>
`
}

export const appFrame = (collectLicences: Plugin): Plugin[] => [
  {
    name: 'app-frame',
    apply: 'build',
    async buildStart() {
      this.emitFile({ type: 'asset', fileName: APP_FRAME_FILE, source: await buildDocument(collectLicences) })
    }
  },
  {
    name: 'app-frame-in-development',
    configureServer(server) {
      server.middlewares.use(`/${APP_FRAME_FILE}`, (_, response, next) => {
        buildDocument(collectLicences).then(html => response.setHeader('content-type', 'text/html').end(html), next)
      })
    }
  }
]
