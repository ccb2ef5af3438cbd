/** Finds the header with which a proxy forbids the room to show its own frame for applications. */
import { APP_FRAME_FILE } from '#shared/apps/appSandbox'

/** @returns the header as an operator would find it in the proxy's settings, or null */
export function forbiddingHeader(headers: Headers): string | null {
  const ancestors = [...(headers.get('content-security-policy') ?? '').matchAll(/frame-ancestors([^;,]*)/gi)]
  if (ancestors.some(([, sources]) => sources?.trim().toLowerCase() === "'none'"))
    return "Content-Security-Policy: frame-ancestors 'none'"
  // Browsers ignore the older header if the policy has that directive.
  const isDenied = ancestors.length === 0 && /\bdeny\b/i.test(headers.get('x-frame-options') ?? '')
  return isDenied ? 'X-Frame-Options: DENY' : null
}

/** @returns null also if the server does not respond */
export async function findForbiddingHeader(): Promise<string | null> {
  const response = await fetch(APP_FRAME_FILE, { cache: 'no-cache' }).catch(() => null)
  // A sign-in portal's page has headers of its own.
  const isFrame = response?.ok === true && /quorumble/i.test(await response.text().catch(() => ''))
  return isFrame ? forbiddingHeader(response.headers) : null
}
