/**
 * Node's own `ArrayBuffer`, which the package's build substitutes for the global.
 *
 * Vitest's jsdom environment replaces that global. libp2p's `uint8arrays` then takes a `Buffer` for
 * shared memory, and hands out the start of its pool instead of a copy. Whatever is written there
 * overwrites other small buffers of the process, such as hashes or the user's own data.
 */
import { Buffer } from 'node:buffer'

export const ArrayBuffer = Buffer.alloc(0).buffer.constructor as ArrayBufferConstructor
