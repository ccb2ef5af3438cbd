/**
 * The interface that the suites use to control a browser, independent of the automation protocol.
 */

export const ENGINES = ['Chromium', 'Firefox', 'WebKit'] as const
export type Engine = (typeof ENGINES)[number]

/** Timeout for a browser launch or a single command, on an idle machine. */
export const COMMAND_MS = 60_000

/** The pause within a double click. It lets the page draw what the first click has changed. */
export const DOUBLE_CLICK_MS = 120

export interface Size {
  width: number
  height: number
}

/** A position in the viewport, in CSS pixels. */
export type Point = [x: number, y: number]

/** The keys that the suites press, which have the same names in Puppeteer and xdotool. */
export type Key = 'Control' | 'Escape' | 'Home' | 'End' | 'a'

export type Device = 'laptop' | 'phone'

export const LAPTOP: Size = { width: 1280, height: 800 }
export const PROJECTOR: Size = { width: 1280, height: 720 }
/** What Safari's bars leave of an iPhone's screen. */
export const PHONE: Size = { width: 390, height: 664 }

export const SIZE_OF: Record<Device, Size> = { laptop: LAPTOP, phone: PHONE }

export interface LaunchOptions {
  /** The port of the SOCKS proxy through which all requests go. */
  proxyPort: number
  /** A phone has its screen and its user agent, and a coarse pointer where the engine can imitate one. */
  device: Device
  /** Whether the tabs open in a private window. Otherwise they share a fresh profile on disk. */
  isPrivate: boolean
  /** Whether the user asks for reduced motion. Without a GPU, a few animated pages take all of two cores. */
  reducesMotion: boolean
  /** Runs in every document, including frames, before the document's own scripts. */
  initScript: string
  /** Limits what an origin may store. Firefox and WebKit apply the limit to other origins too. */
  quota?: { origin: string; bytes: number }
  /** The path of a self-signed certificate that WebKit accepts for 127.0.0.1. */
  certificate?: string
  /** Further environment variables for WebKit. */
  env?: Record<string, string>
}

export interface BrowserDriver {
  readonly version: string
  /** Opens a tab in front, which hides the others. */
  newTab(): Promise<TabDriver>
  /** Ends the limit of the option `quota`, if the engine can. */
  liftQuota?(): Promise<unknown>
  close(): Promise<void>
}

export interface TabDriver {
  goto(url: string): Promise<unknown>
  reload(): Promise<unknown>
  /** Presses the Back button and waits for the page. */
  back(): Promise<unknown>
  /** Evaluates an expression that yields a promise of a string. */
  evaluate(expression: string): Promise<string>
  /** Sets the size of the viewport in CSS pixels. */
  resize(size: Size): Promise<unknown>
  /** Clicks with the mouse, or taps where the engine can imitate a touch screen. */
  click(x: number, y: number): Promise<unknown>
  /** Clicks or taps twice, with the pause of a person's double click. */
  doubleClick(x: number, y: number): Promise<unknown>
  /** Presses at the first point, moves through the others and releases. */
  drag(points: readonly Point[]): Promise<unknown>
  /** Presses the keys one after another. A line break is the Enter key. */
  type(keys: string): Promise<unknown>
  /** Presses keys together, such as `Control` and `a`. */
  press(...keys: Key[]): Promise<unknown>
  /** Makes this the visible tab of its browser. */
  bringToFront(): Promise<unknown>
  /** Writes a PNG of the viewport. */
  screenshot(file: string): Promise<unknown>
  close(): Promise<unknown>
}
