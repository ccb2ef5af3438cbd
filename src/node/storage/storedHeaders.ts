/** Converts state headers for storage and reads them back at start-up. */
import { decode, encode } from '#core/encoding/codec'
import { StateHeader } from '#core/light/schema'
import type { NodeStore, StoredStateHeader } from '../ports.ts'

/** The number of headers per store read. */
const HEADERS_PER_READ = 64

/**
 * Converts a light node's header chain for storage. The store retains only the first header for
 * each `epoch` value, and the newest header overall, so `epoch` is used here to control retention.
 * Each intermediate header gets its own value and is retained. The head shares the value of the header
 * below it, so that heads do not accumulate.
 * @param steps headers that can each be verified from the previous one
 * @param isStored whether the intermediate header of a height can be left out
 */
export function toStoredHeaders(
  steps: readonly StateHeader[],
  isStored: (height: number) => boolean = () => false
): StoredStateHeader[] {
  return steps.flatMap((step, i) => {
    const { height } = step.header
    const isHead = i === steps.length - 1
    if (!isHead && isStored(height)) return []
    return { height, epoch: isHead ? (steps[i - 1]?.header.height ?? 1) : height, bytes: encode(StateHeader, step) }
  })
}

/** Decodes stored headers. It skips those that it cannot read, because peers can supply them again. */
export function fromStoredHeaders(encoded: readonly Uint8Array[]): StateHeader[] {
  return encoded.flatMap(bytes => {
    const header = decode(StateHeader, bytes)
    return header.ok ? [header.value] : []
  })
}

/** @returns every stored header, encoded and in ascending order */
export async function readStoredHeaders(store: Pick<NodeStore, 'stateHeaders'>): Promise<Uint8Array[]> {
  const found: Uint8Array[] = []
  for (let from = 0; ;) {
    const page = await store.stateHeaders(from, HEADERS_PER_READ)
    found.push(...page.map(({ bytes }) => bytes))
    const last = page.at(-1)
    if (last === undefined) return found
    from = last.height + 1
  }
}
