/** Keeps a test's presses as far apart as a person's, because the page takes two quick ones in one place for one. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Locator } from 'playwright-core'

/** More than the time and distance within which any engine, or the page itself, sees a double click. */
const APART = { ms: 550, pixels: 50 }

const lastPresses = new WeakMap<object, { x: number; y: number; at: number }>()

/** Calls `press` once it can no longer continue the previous press on `screen`. */
export async function pressSeparately(screen: object, x: number, y: number, press: () => Promise<unknown>) {
  const last = lastPresses.get(screen)
  if (last !== undefined && Math.hypot(x - last.x, y - last.y) < APART.pixels)
    await sleep(Math.max(0, last.at + APART.ms - performance.now()))
  await press()
  lastPresses.set(screen, { x, y, at: performance.now() })
}

/** Taps a control that may be where the previous one was. */
export async function tap(control: Locator): Promise<void> {
  await control.scrollIntoViewIfNeeded()
  const { x, y, width, height } = (await control.boundingBox())!
  await pressSeparately(control.page(), x + width / 2, y + height / 2, () => control.tap())
}
