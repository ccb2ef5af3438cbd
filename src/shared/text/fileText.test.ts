import { expect, it } from 'vitest'
import { decodeTextFile, plainTextOf } from './fileText.ts'

const TEXT = 'name = "Zoë 🦊"\n# fine\n'
const utf16Bytes = (text: string, littleEndian: boolean): number[] => [
  ...(littleEndian ? Buffer.from(text, 'utf16le') : Buffer.from(text, 'utf16le').swap16())
]

it.each([
  ['UTF-8', [...new TextEncoder().encode(TEXT)]],
  ['UTF-8 with a byte order mark', [0xef, 0xbb, 0xbf, ...new TextEncoder().encode(TEXT)]],
  ['Windows line endings', [...new TextEncoder().encode(TEXT.replaceAll('\n', '\r\n'))]],
  ['little-endian UTF-16 with a byte order mark', [0xff, 0xfe, ...utf16Bytes(TEXT, true)]],
  ['big-endian UTF-16 with a byte order mark', [0xfe, 0xff, ...utf16Bytes(TEXT, false)]]
])('decodes a text file saved with %s', (_, bytes) => expect(decodeTextFile(Uint8Array.from(bytes))).toBe(TEXT))

it.each([true, false])('refuses UTF-16 without a byte order mark, and says so', littleEndian =>
  expect(plainTextOf('a.toml', Uint8Array.from(utf16Bytes('a = 1\n', littleEndian)))).toMatchObject({
    message: expect.stringMatching(/UTF-16 without a byte order mark.*save it as UTF-8/)
  })
)

it('returns null for a file in a legacy code page instead of guessing its encoding', () =>
  expect(decodeTextFile(Uint8Array.from([0x5a, 0x6f, 0xeb]))).toBeNull())
it('decodes an empty file as an empty string', () => expect(decodeTextFile(new Uint8Array(0))).toBe(''))
