import { expect, it } from 'vitest'
import { resolveClassAddress, urlOfAddress } from './classAddress.ts'

it.each(['192.168.1.5:8080', '192.168.1.5:8080.', ' http://192.168.1.5:8080/ ', '192.168.1.5：8080'])(
  'resolves the typed input “%s” to the address of the class',
  typed => {
    expect(String(resolveClassAddress(typed))).toBe('http://192.168.1.5:8080/')
  }
)

it('accepts a class address that has a host name, has a path or uses HTTPS', () => {
  expect(String(resolveClassAddress('https://school.example/chain/'))).toBe('https://school.example/chain/')
  expect(String(resolveClassAddress('class.local'))).toBe('http://class.local/')
})

it.each([
  ['192.168.1.5', 'http://192.168.1.5/'],
  ['100.64.3.2:8080', 'http://100.64.3.2:8080/'],
  ['[fd00::7]:8080', 'http://[fd00::7]:8080/'],
  ['[2001:db8::7]', 'http://[2001:db8::7]/'],
  ['laptop:8080', 'http://laptop:8080/'],
  ['laptop:80', 'http://laptop/'],
  ['https://classroom', 'https://classroom/'],
  ['intranet/class/', 'http://intranet/class/'],
  ['https://bücher.example:8443/größe/', 'https://xn--bcher-kva.example:8443/gr%C3%B6%C3%9Fe/']
])('leads to the same URL whether the projected address %s is typed or scanned', (address, url) => {
  expect([String(resolveClassAddress(address)), urlOfAddress(address)]).toEqual([url, url])
})

it('keeps the secret of a pasted link', () => {
  const link = 'http://192.168.1.5:8080/#/?class=BCDFGHJKLMNPQRSTVWXZ'
  expect(String(resolveClassAddress(`${link}.`))).toBe(link)
})

it.each([
  ['', 'no-address'],
  ['KXT', 'no-address'],
  ['kxtw-rmbc', 'code'],
  ['javascript:alert(1)', 'no-address'],
  ['you@192.168.1.5', 'no-address']
])('rejects the typed input “%s” with the error code %s', (typed, error) => {
  expect(resolveClassAddress(typed)).toBe(error)
})
