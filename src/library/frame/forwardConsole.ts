/** Copies what a file prints to the page, because an author may not know how to find a frame's console. */
import { isNewLine } from '../app/printOnce'
import { stateToJson } from '../app/stateJson'

const METHODS = ['log', 'info', 'warn', 'error', 'debug'] as const

function describe(value: unknown): string {
  if (typeof value !== 'object' || value === null || value instanceof Error) return String(value)
  if (value instanceof Element) return `<${value.localName}>`
  try {
    return stateToJson(value)
  } catch {
    return Object.prototype.toString.call(value)
  }
}

export function forwardConsole(print: (text: string) => void): void {
  for (const method of METHODS) {
    const original = console[method]
    const forward = (...values: unknown[]): void => {
      // Describing a part of the state can cut the run short, and the next run must then print the line.
      const text = values.map(describe).join(' ')
      if (!isNewLine()) return
      original(...values)
      print(text)
    }
    Object.assign(console, { [method]: forward })
  }
}
