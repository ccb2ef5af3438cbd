/** Copies what a file prints to the page, because an author may not know how to find a frame's console. */
import { CONSOLE_METHODS } from '../app/applyGlobals.ts'
import { printIfNew } from '../app/printOnce.ts'
import { stateToJson } from '../app/stateJson.ts'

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
  for (const method of CONSOLE_METHODS) {
    const original = console[method] as (...values: unknown[]) => void
    const forward = (...values: unknown[]): void =>
      printIfNew(() => {
        original(...values)
        print(values.map(describe).join(' '))
      })
    Object.assign(console, { [method]: forward })
  }
}
