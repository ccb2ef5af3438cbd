import { pbkdf2 } from '@noble/hashes/pbkdf2.js'
import { scrypt } from '@noble/hashes/scrypt.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { describe, expect, it } from 'vitest'
import { utf8 } from '../encoding/bytes.ts'
import { createRomix, PAGE_BYTES } from './romix.ts'

const r = 2
/** Computes scrypt (RFC 7914) with our ROMix as its middle step. */
const scryptWith = (romix, password, salt, cost) => {
  const pages = pbkdf2(sha256, password, salt, { c: 1, dkLen: PAGE_BYTES })
  romix(pages, cost)
  return pbkdf2(sha256, password, pages, { c: 1, dkLen: 64 })
}

describe.each([1, 4])('ROMix on %i pages at a time', lanes => {
  it.each([2, 16, 512])('matches the reference scrypt output for a table of %i rows', cost => {
    const romix = createRomix(lanes, cost)
    for (const salt of ['a', 'b'])
      expect(scryptWith(romix, utf8('password'), utf8(salt), cost)).toEqual(
        scrypt(utf8('password'), utf8(salt), { N: cost, r, p: 1, dkLen: 64 })
      )
  })

  it('gives the same result for a page in a batch as for that page alone', () => {
    const romix = createRomix(lanes, 16)
    const pages = Uint8Array.from({ length: 7 * PAGE_BYTES }, (_, i) => (i * 31 + (i >> 8)) & 255)
    const alone = Array.from({ length: 7 }, (_, i) => pages.slice(i * PAGE_BYTES, (i + 1) * PAGE_BYTES))
    romix(pages, 16)
    for (const [i, page] of alone.entries()) {
      romix(page, 16)
      expect(pages.slice(i * PAGE_BYTES, (i + 1) * PAGE_BYTES)).toEqual(page)
    }
  })
})
