import { expect, it } from 'vitest'
import { joinCodeOfAddress } from '#core/classroom/joinCode'
import { resolveClassAddress, urlOfAddress } from './classAddress'

const LETTERS = joinCodeOfAddress('192.168.1.5:8080')!
const [a, b] = [LETTERS.slice(0, 3), LETTERS.slice(3)]

it.each([
  LETTERS,
  LETTERS.toLowerCase(),
  ` ${a} ${b} `,
  `${a}-${b}.`,
  `“${LETTERS}”`,
  `Class ${LETTERS}`,
  `\u200b${LETTERS}\n`,
  Array.from(LETTERS, each => String.fromCodePoint(each.codePointAt(0)! + 0xfee0)).join(''),
  '192.168.1.5:8080',
  '192.168.1.5:8080.',
  ' http://192.168.1.5:8080/ ',
  '192.168.1.5：8080'
])('resolves the typed input “%s” to the address of the class', typed => {
  expect(String(resolveClassAddress(typed))).toBe('http://192.168.1.5:8080/')
})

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

it.each([
  ['', 'count'],
  ['KXT', 'count'],
  ['KXTWRM2', 'count'],
  ['KXTWR8', 'count'],
  ['КХТВРМ', 'count'],
  ['NEBOLO', 'named'],
  ['javascript:alert(1)', 'count'],
  ['you@192.168.1.5', 'count']
])('rejects the typed input “%s” with the error code %s', (typed, error) => {
  expect(resolveClassAddress(typed)).toBe(error)
})

it('returns the error "unknown" for a six-letter class code that encodes no address', () => {
  const consonants = Array.from('BCDFGHJKLMNPQRSTVWXYZ')
  const unknownCodes = consonants
    .flatMap(x => consonants.map(y => `${x}${y}BBBB`))
    .filter(each => resolveClassAddress(each) === 'unknown')
  expect(unknownCodes.length).toBeGreaterThan(30)
})
