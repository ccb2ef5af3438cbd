/** Emscripten copies a text into the interpreter one character at a time, which takes a twelfth of a match's time. */

export interface TextCopier {
  lengthBytesUTF8(text: string): number
  /** Writes at most `room` bytes, including a final zero. */
  stringToUTF8(text: string, address: number, room: number): unknown
}

const NOT_ASCII = /[\u0080-\uffff]/

/** Lets the engine copy ASCII. It would treat broken surrogate pairs differently, so other texts take the usual way. */
export function copyAsciiQuickly(copier: TextCopier, memory: ArrayBuffer): void {
  const usual = { ...copier }
  const encoder = new TextEncoder()
  const bytes = new Uint8Array(memory)
  copier.lengthBytesUTF8 = text => (NOT_ASCII.test(text) ? usual.lengthBytesUTF8(text) : text.length)
  copier.stringToUTF8 = (text, address, room) => {
    if (room !== text.length + 1 || NOT_ASCII.test(text)) return usual.stringToUTF8(text, address, room)
    bytes[address + text.length] = 0
    return encoder.encodeInto(text, bytes.subarray(address, address + text.length)).written
  }
}
