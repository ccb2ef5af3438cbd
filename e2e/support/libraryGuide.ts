/**
 * Reads the manual's examples for pages, so that the specs run exactly what it shows. If `QUORUMBLE_RELEASE` is set,
 * they run that release's examples instead.
 */
import { currentManual, releasedManual } from '#scripts/docs/manualExamples'

const manual = releasedManual() ?? currentManual()

/** @param server replaces the address in the example */
function example(name: string, server: string): string {
  const text = manual.files.get(name)
  if (text === undefined) throw new Error(`No example is recognised as ${name}. Update scripts/docs/manualExamples.ts.`)
  return text.replaceAll('http://127.0.0.1:8080', server)
}

export function guideExamples(server: string): { program: string; page: string; payments: string } {
  return {
    program: example('pay.js', server),
    page: example('wallet.html', server),
    payments: example('payments.js', server)
  }
}

export const firstApplication = (server: string): string => example('auction.html', server)

export const viteSettings = (): string => example('vite.config.mjs', '')

export const { consoleExamples } = manual
