/** Packs text for a link, as deflated UTF-8 in base64url. */

export async function packText(text: string): Promise<string> {
  const packed = new Uint8Array(
    await new Response(new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'))).arrayBuffer()
  )
  return btoa(Array.from(packed, byte => String.fromCharCode(byte)).join(''))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '')
}

/**
 * Never rejects.
 * @param maxLength the limit on the result, which guards against decompression bombs
 * @returns null if the text is damaged or too long
 */
export async function unpackText(packed: string, maxLength: number): Promise<string | null> {
  try {
    const bytes = Uint8Array.from(atob(packed.replaceAll('-', '+').replaceAll('_', '/')), character =>
      character.charCodeAt(0)
    )
    return await readBounded(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw')), maxLength)
  } catch {
    return null
  }
}

async function readBounded(stream: ReadableStream<Uint8Array>, maxLength: number): Promise<string | null> {
  const reader = stream.getReader()
  const decoder = new TextDecoder('utf-8', { fatal: true })
  let text = ''
  for (;;) {
    const { done, value } = await reader.read()
    if (done) return text + decoder.decode()
    text += decoder.decode(value, { stream: true })
    if (text.length <= maxLength) continue
    await reader.cancel()
    return null
  }
}
