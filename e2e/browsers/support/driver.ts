/**
 * The interface that the suites use to control a browser, independent of the automation protocol.
 */

export const ENGINES = ['Chromium', 'Firefox', 'WebKit'] as const
export type Engine = (typeof ENGINES)[number]

/** Timeout for a browser launch or a single command, on an idle machine. */
export const COMMAND_MS = 60_000

export interface Size {
  width: number
  height: number
}

export type Device = 'laptop' | 'phone'

export const LAPTOP: Size = { width: 1280, height: 800 }
export const PHONE: Size = { width: 390, height: 844 }

/** One browser with a fresh profile and a single tab. */
export interface Driver {
  readonly version: string
  goto(url: string): Promise<unknown>
  reload(): Promise<unknown>
  /**
   * Presses the Back button and waits for the page. Do not call `history.back()` instead: WebKit
   * never answers a script that it received just before its page was replaced.
   */
  back(): Promise<unknown>
  /** Evaluates an expression that yields a promise of a string. */
  evaluate(expression: string): Promise<string>
  /** Sets the size of the viewport in CSS pixels. */
  resize(size: Size): Promise<void>
  /** Clicks with the mouse at a point of the viewport. */
  click(x: number, y: number): Promise<void>
  /** Presses the keys one after another. */
  type(keys: string): Promise<void>
  /** Writes a PNG of the viewport. */
  screenshot(file: string): Promise<unknown>
  close(): Promise<void>
}
