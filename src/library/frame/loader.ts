/**
 * The script of `app-frame.html`. It takes an application's file from the page and runs it in a second frame.
 * A frame can always navigate itself unless its parent's policy forbids that, and on a static host the page has
 * no policy. This document is the parent that has one.
 */
import { APP_POLICY, APP_SANDBOX } from '#shared/apps/appSandbox'
import { framedDocument } from './framedDocument.ts'
import type { FrameFile } from './frameSettings.ts'

/** The code of bridge.ts, which scripts/build/appFrame.ts supplies. */
declare const __APP_BRIDGE__: string

function waitForFile(): void {
  const policy = document.createElement('meta')
  policy.httpEquiv = 'Content-Security-Policy'
  policy.content = APP_POLICY
  document.head.append(policy)

  const frame = document.createElement('iframe')
  frame.setAttribute('sandbox', APP_SANDBOX)
  addEventListener('message', ({ source, data, ports }: MessageEvent<FrameFile | 'focus'>) => {
    if (data === 'focus') {
      if (source === parent) frame.focus()
    } else if (source === parent && !frame.isConnected) {
      const { html, title, ...settings } = data
      frame.title = title
      frame.srcdoc = framedDocument(html, settings, __APP_BRIDGE__, document.baseURI)
      document.body.append(frame)
    } else if (source === frame.contentWindow && ports.length === 1) {
      parent.postMessage('connect', '*', [...ports])
    }
  })
  // WebKit lets this frame pass the focus on only after a gesture, so the first key arrives here.
  addEventListener('keydown', ({ key }) => key === 'Tab' || key === 'Shift' || frame.focus())
  addEventListener('securitypolicyviolation', ({ effectiveDirective }) => {
    if (effectiveDirective === 'frame-src') parent.postMessage('navigation', '*')
  })
  parent.postMessage('ready', '*')
}

// Any site can frame this document or open it in a window, and a static host sends no sandbox header.
const isSandboxed = self.origin === 'null' && parent !== self
if (isSandboxed) waitForFile()
else document.body.textContent = 'Applications run on the Apps screen of Quorumble’s page.'
