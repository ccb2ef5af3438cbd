import { encodeQR } from 'qr'
import { describe, expect, it } from 'vitest'
import type { Advertised } from '../../address/advertisedAddress.ts'
import { addressChange, banner, qrCode } from './terminal.ts'

const URL = 'http://192.168.1.20:8080/'
const wide = { isTTY: true, columns: 120, forceQr: false }
const piped = { isTTY: false, columns: 0, forceQr: false }

describe('QR code', () => {
  it('draws the whole QR code, with two of its squares in each terminal character', () => {
    const lines = (qrCode(URL, { ...piped, forceQr: true }) ?? '').split('\n')
    const modules = lines.flatMap(line => {
      const characters = Array.from(line)
      return [characters.map(c => c === '█' || c === '▀'), characters.map(c => c === '█' || c === '▄')]
    })
    const expected = encodeQR(URL, 'raw', { border: 2, ecc: 'low' })
    expect(modules.slice(0, expected.length)).toEqual(expected)
  })
  it('is black on white on a terminal of any theme', () => {
    expect(qrCode(URL, wide)).toContain('\u001b[30;107m')
  })
  it('is omitted when the terminal is too narrow or the output is piped', () => {
    expect(qrCode(URL, { ...wide, columns: 20 })).toBeNull()
    expect(qrCode(URL, piped)).toBeNull()
  })
})

const LOCAL = 'http://127.0.0.1:8080/'
const onNetwork: Advertised = { url: URL, kind: 'network', source: 'automatic' }

describe('banner', () => {
  const init = {
    address: { current: onNetwork, otherUrls: [LOCAL], teacherUrls: [LOCAL, URL] },
    dataDirectory: './data',
    networkId: 'ab'.repeat(32),
    pageIsBuilt: true,
    secret: 's'.repeat(22)
  }
  const bannerAt = (change: Partial<Advertised>): string =>
    banner({ ...init, address: { ...init.address, current: { ...onNetwork, ...change } } }, piped)

  it('shows the URL, its QR code, the network, the data folder and how to stop the server', () => {
    const text = banner(init, wide)
    for (const part of [`Quorumble is running at ${URL}\n`, 'abababababababab', './data', 'Press Ctrl-C to stop.'])
      expect(text).toContain(part)
    expect(text).toContain(qrCode(URL, wide))
    expect(text).not.toMatch(/npm run build|--host/)
  })
  it.each([6000, 6666, 10_080])('warns that browsers refuse port %i', port => {
    expect(bannerAt({ url: `http://192.168.1.20:${port}/` })).toMatch(new RegExp(`refuse .* ${port}\\. .* --port 8080`))
  })
  it.each([URL, 'http://[fe80::1%eth0]:80/', 'https://class.example/'])('does not warn of the port of %s', url => {
    expect(bannerAt({ url })).not.toContain('refuse')
  })
  it('gives a terminal the teacher’s address on loopback first, and then for another device', () => {
    expect(banner(init, wide).match(/\S+teacher=\S+/g)).toEqual(
      [LOCAL, URL].map(url => `${url}#/class/teacher=${init.secret}`)
    )
  })
  it.each([false, true])('keeps the secret out of redirected output (QR=%s), and says how to get it', forceQr => {
    const text = banner(init, { ...piped, forceQr })
    expect(text).not.toContain(init.secret)
    expect(text).toContain('--teacher-url')
  })
  it.each<[Partial<Advertised>, string]>([
    [{ kind: 'loopback' }, '--host 0.0.0.0'],
    [{ kind: 'loopback', offline: 'no-network' }, 'Join a network'],
    [{ kind: 'loopback', offline: 'ipv6-only' }, '--host ::'],
    [{ kind: 'vpn' }, 'VPN'],
    [{ kind: 'virtual' }, '--public-url']
  ])('warns about the address %j', (change, remedy) => {
    expect(bannerAt(change)).toContain(remedy)
  })
  it('mentions npm start only to those who use it', () => {
    const local = { ...init, address: { ...init.address, current: { ...onNetwork, kind: 'loopback' as const } } }
    expect(banner(local, wide)).not.toContain('npm')
    expect(banner(local, { ...wide, isNpmStart: true })).toContain('npm start -- --host 0.0.0.0')
  })
  it('explains how to build the page when it is missing', () => {
    expect(banner({ ...init, pageIsBuilt: false }, piped)).toContain('npm run build')
  })
})

describe('a change of address', () => {
  it('shows the new address and its QR code', () => {
    expect(addressChange(onNetwork, wide)).toContain(`Students now open ${URL}`)
    expect(addressChange(onNetwork, wide)).toContain(qrCode(URL, wide))
  })
  it.each<Partial<Advertised>>([{ isGone: true }, { kind: 'loopback', offline: 'no-network' }])(
    'offers nothing to open when the address is %j',
    change => {
      expect(addressChange({ ...onNetwork, ...change }, wide)).toMatch(
        /^\n {2}(This machine no longer|No network).*\n$/
      )
    }
  )
})
