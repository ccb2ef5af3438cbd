/** Tells a part of the page that did not arrive from a bug. */
import { pageLoadText } from '../i18n/shell/pageLoad.ts'

/** What Chromium, Firefox and Safari say when `import()` cannot download a module. */
const FAILED_IMPORT = /dynamically imported module|Importing a module script failed/

export const isLoadFailure = (error: unknown): boolean =>
  error instanceof Error && (error.message === pageLoadText.failed || FAILED_IMPORT.test(error.message))

/**
 * For an `{#await}` without `{:catch}`, whose rejection would replace the whole screen. If the part does not arrive,
 * the promise stays pending. The shell's banner says why, and the block runs again when the server is back.
 */
export const whenLoaded = <Part>(loading: Promise<Part>): Promise<Part> =>
  loading.catch((error: unknown) => {
    if (!isLoadFailure(error)) throw error
    return new Promise<never>(() => undefined)
  })
