/**
 * Helpers that create and inspect a tab's plots (its proof-of-space data) through the console API.
 */
import type { Page } from 'playwright-core'
import { waitFor } from './wait.ts'

interface Plot {
  name: string
  state: string
  problem: string | null
  repairedParts: number
  onCard: boolean
  bytes: number
  countsFrom: number | null
  wins: number
}
interface PlotCommand {
  kind: 'make'
  bytes: number
}

export const MIB = 1024 * 1024
/** The timeout for creating a proof-of-space plot. It allows for a few MiB on a slow machine. */
const CREATE_TIMEOUT_MS = 60_000

interface Space {
  plots: Plot[]
  cardTimes: number | null
}

async function space(page: Page, command: PlotCommand | { kind: 'card' } | null): Promise<Space> {
  const found = await page.evaluate(
    request =>
      (
        window.quorumble as unknown as {
          space(command: unknown): Promise<{ ok: boolean; message?: string; value?: Space }>
        }
      ).space(request ?? undefined),
    command
  )
  if (!found.ok) throw new Error(found.message)
  return found.value!
}

/** Returns the tab's plots, after running `command` if one is given. */
export const plots = async (page: Page, command: PlotCommand | null = null): Promise<Plot[]> =>
  (await space(page, command)).plots

/**
 * Returns how many times faster the GPU searches plots than the CPU, or 0 if their results differ.
 */
export const gpuSpeedup = async (page: Page): Promise<number | null> => (await space(page, { kind: 'card' })).cardTimes

/**
 * Waits until the tab has at least one plot and all of its plots satisfy `predicate`.
 * @returns the plots
 */
export const waitForPlots = (
  page: Page,
  what: string,
  predicate: (plot: Plot) => boolean,
  timeoutMs = CREATE_TIMEOUT_MS
): Promise<Plot[]> =>
  waitFor(
    `plots ${what}`,
    () => plots(page),
    all => all.length > 0 && all.every(predicate),
    timeoutMs
  )
