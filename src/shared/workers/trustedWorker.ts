/**
 * A `Worker` constructor for pages under `require-trusted-types-for 'script'`, where a worker's URL
 * must be a TrustedScriptURL. The policy allows only this build's worker files, which have the same
 * origin and `.worker` in their names.
 */

/** The name of the policy. The server lists it in its `trusted-types` directive. */
const WORKER_POLICY = 'quorumble-worker'

/**
 * The subset of the Trusted Types API used here. TypeScript's DOM library does not declare it yet.
 */
interface TrustedTypes {
  createPolicy(name: string, rules: { createScriptURL(url: string): string }): { createScriptURL(url: string): URL }
}

const trustedTypes = (globalThis as { trustedTypes?: TrustedTypes }).trustedTypes
const policy = trustedTypes?.createPolicy(WORKER_POLICY, { createScriptURL: loadableUrl })

/** Whether this is a sandboxed frame without an origin, or a worker of such a frame. */
export const hasOpaqueOrigin = (): boolean => globalThis.origin === 'null'

/**
 * A worker's script must have its creator's origin. A frame without an origin therefore starts a
 * one-line module that imports the real script.
 */
function loadableUrl(address: string): string {
  checkWorkerUrl(address)
  return hasOpaqueOrigin() ? `data:text/javascript,${encodeURIComponent(`import ${JSON.stringify(address)}`)}` : address
}

/** Returns the value to pass to `new Worker` or `serviceWorker.register` for one of the workers. */
export const trustedWorkerUrl = (url: URL): URL | string =>
  policy ? policy.createScriptURL(url.href) : hasOpaqueOrigin() ? loadableUrl(url.href) : url

/** @throws TypeError if the URL is not one of this build's workers */
export function checkWorkerUrl(address: string): string {
  const url = new URL(address)
  // Comparing `url.origin` is not enough, because a blob URL reports the origin of its creator.
  if (!url.href.startsWith(`${globalThis.location.origin}/`) || !/\.worker[^/]*$/.test(url.pathname))
    throw new TypeError(`URL is not one of this page's worker scripts: ${address}`)
  return address
}

/**
 * Import this as `Worker` and call it as `new Worker(new URL('….worker.ts', import.meta.url))`.
 * Vite looks for exactly that text to find the workers to bundle.
 */
export const TrustedWorker = function (url: URL, options: WorkerOptions): Worker {
  return new Worker(trustedWorkerUrl(url), options)
} as unknown as typeof Worker
