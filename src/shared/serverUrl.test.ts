import { expect, it } from 'vitest'
import { declareServer, relayAddressAt, serverFolder } from './serverUrl.ts'

it.each([
  ['http://10.0.0.2:8080', '/ip4/10.0.0.2/tcp/8080/ws'],
  ['http://[fd00::7]/index.html?x#/y', '/ip6/fd00::7/tcp/80/ws'],
  ['https://Class.example/', '/dns4/class.example/tcp/443/tls/ws'],
  ['https://class.example:8443/~a/v1.2', '/dns4/class.example/tcp/8443/tls/ws/http-path/~a%2Fv1.2%2Frelay']
])('finds the relay of the page at %s', (page, relay) => expect(relayAddressAt(serverFolder(page))).toBe(relay))

it('keeps a declared address inside its attribute', () => {
  expect(declareServer('<meta name="quorumble-server" content="./" />', 'http://a/$&"/')).toBe(
    '<meta name="quorumble-server" content="http://a/$&#38;&#34;/" />'
  )
})
