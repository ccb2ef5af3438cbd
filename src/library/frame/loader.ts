/**
 * The script of `app-frame.html`. It takes an application's file from the page and runs it in a second frame.
 * A frame can always navigate itself unless its parent's policy forbids that, and on a static host the page has
 * no policy. This document is the parent that has one.
 */
import { APP_POLICY, APP_SANDBOX } from '#bridge/apps/appSandbox'
import { framedDocument } from './framedDocument'

/** The code of bridge.ts, which scripts/build/appFrame.mjs supplies. */
declare const __APP_BRIDGE__: string

function waitForFile(): void {
  const policy = document.createElement('meta')
  policy.httpEquiv = 'Content-Security-Policy'
  policy.content = APP_POLICY
  document.head.append(policy)

  const frame = document.createElement('iframe')
  frame.setAttribute('sandbox', APP_SANDBOX)
  addEventListener('message', ({ source, data, ports }: MessageEvent<{ html: string; title: string }>) => {
    if (source === parent && !frame.isConnected) {
      frame.title = data.title
      frame.srcdoc = framedDocument(data.html, __APP_BRIDGE__, document.baseURI)
      document.body.append(frame)
    } else if (source === frame.contentWindow && ports.length === 1) {
      parent.postMessage('connect', '*', [...ports])
    }
  })
  parent.postMessage('ready', '*')
}

// Any site can frame this document or open it in a window, and a static host sends no sandbox header.
const isSandboxed = self.origin === 'null' && parent !== self
if (isSandboxed) waitForFile()
else document.body.textContent = 'Applications run on the Apps screen of Quorumble’s page.'
