import { expect, it } from 'vitest'
import { addressOfJoinCode, joinCodeOfAddress } from './joinCode'

const ADDRESSES = [
  '192.168.1.5:8080',
  '192.168.1.6:8080',
  '192.168.1.5:8081',
  '192.168.0.0',
  '192.168.255.255:8000',
  '10.0.0.0:8080',
  '10.255.255.255:8000',
  '172.16.0.1:8080',
  '172.31.255.255',
  '127.0.0.1:1',
  '127.0.0.1:65535',
  '127.0.0.1'
]

it.each(ADDRESSES)('encodes the address %s as a join code of six consonants and decodes it back', address => {
  const letters = joinCodeOfAddress(address)!
  expect(letters).toMatch(/^[B-DF-HJ-NP-TV-Z]{6}$/)
  expect(addressOfJoinCode(letters)).toBe(address)
})

it('gives distinct addresses distinct join codes', () => {
  const all = Array.from({ length: 20_000 }, (_, n) => `10.${n % 251}.${n % 241}.${n % 83}:8080`)
  expect(new Set(all.map(joinCodeOfAddress)).size).toBe(new Set(all).size)
})

it.each([
  '192.168.1.5:3000',
  '8.8.8.8:8080',
  'class.local:8080',
  '172.32.0.1:8080',
  '192.168.1.5:8080/room',
  '[::1]:8080',
  ''
])('returns no join code for the unsupported address "%s"', address => {
  expect(joinCodeOfAddress(address)).toBeNull()
})

it('returns no address for a malformed join code', () => {
  expect(['NEBOLO', 'BCDFG', 'BCDFGHJ', '', 'BCDFG8'].map(addressOfJoinCode)).toEqual([null, null, null, null, null])
})

it.each(['127.0.0.1:65536', '192.168.1.256:8080', '10.0.300.1', '9.256.0.1:8080', '126.255.255.257:3000'])(
  'returns no join code for the address "%s", which has an octet or port out of range',
  address => {
    expect(joinCodeOfAddress(address)).toBeNull()
  }
)
