import { describe, expect, it } from 'vitest'
import { parseLabLink } from '#shared/lab/labLink'
import { repairHash } from './repairHash.ts'
import { blockHref, blockQuery, parseRoute, MAX_RELAY_ADDRESS_LENGTH, MAX_ROOM_RELAYS, roomHref } from './routes.ts'

const ID = 'ab'.repeat(32)

describe('parseRoute', () => {
  it.each([
    ['', { screen: 'now' }],
    ['#', { screen: 'now' }],
    ['#/', { screen: 'now' }],
    ['#/chain', { screen: 'chain' }],
    ['#/chain/', { screen: 'chain' }],
    ['#/chain/block/128', { screen: 'block', id: '128' }],
    ['#/chain/block/AB12', { screen: 'block', id: 'ab12' }],
    ['#/node', { screen: 'node' }],
    ['#/alliances', { screen: 'alliances' }],
    ['#/learn', { screen: 'learn', page: 'course', entry: null }],
    ['#/learn/messages', { screen: 'learn', page: 'messages', entry: null }],
    ['#/learn/messages/vote', { screen: 'learn', page: 'messages', entry: 'vote' }],
    ['#/learn/glossary', { screen: 'learn', page: 'glossary', entry: null }],
    ['#/learn/glossary/quorum', { screen: 'learn', page: 'glossary', entry: 'quorum' }],
    ['#/learn/protocols', { screen: 'learn', page: 'protocols', entry: null }],
    ['#/learn/teach', { screen: 'learn', page: 'teach', entry: null }],
    ['#/learn/syllabus/1', { screen: 'unknown', path: '/learn/syllabus/1', reason: 'no-such-screen' }],
    ['#/learn/lessons', { screen: 'unknown', path: '/learn/lessons', reason: 'no-such-screen' }],
    ['#/learn/concepts/vote', { screen: 'unknown', path: '/learn/concepts/vote', reason: 'no-such-screen' }],
    ['#/learn/messages/vote/kind', { screen: 'unknown', path: '/learn/messages/vote/kind', reason: 'no-such-screen' }],
    ['#/memes', { screen: 'memes', view: 'studio', meme: null }],
    ['#/memes/gallery', { screen: 'memes', view: 'gallery', meme: null }],
    [`#/memes/meme/${ID}`, { screen: 'memes', view: 'meme', meme: ID }],
    [`#/memes/remix/${ID}`, { screen: 'memes', view: 'studio', meme: ID }],
    ['#/memes/meme/zz', { screen: 'unknown', path: '/memes/meme/zz', reason: 'no-such-screen' }],
    [`#/memes/meme/${ID}/more`, { screen: 'unknown', path: `/memes/meme/${ID}/more`, reason: 'no-such-screen' }],
    [`#/room/${ID}`, { screen: 'room', networkId: ID, relays: [], checkpoint: null }]
  ])('parses the URL hash %s into its route', (hash, route) => expect(parseRoute(hash)).toEqual(route))

  it.each([
    '#/chain/block/<script>',
    `#/chain/block/${'a'.repeat(65)}`,
    '#/laboratory',
    '#/chain/block',
    '#/node/x',
    '#/chain/block/1/2'
  ])('treats the URL hash %s as an unknown screen', hash =>
    expect(parseRoute(hash)).toMatchObject({ screen: 'unknown', reason: 'no-such-screen' })
  )

  it.each(['#/room', '#/room/xyz', `#/room/${ID}/x`, `#/room/${ID.toUpperCase()}`, `#/room/${ID}a`])(
    'reports the URL hash %s as a bad room link',
    hash => expect(parseRoute(hash)).toMatchObject({ screen: 'unknown', reason: 'bad-room-link' })
  )

  it('round-trips the relays of a room link, including characters that need URL encoding', () => {
    const relays = ['/ip4/192.168.1.7/tcp/8080/ws/p2p/12D3KooWx', '/dns4/class.test/tcp/443/wss?a&b=#ü']
    expect(parseRoute(roomHref(ID, relays))).toEqual({ screen: 'room', networkId: ID, relays, checkpoint: null })
  })

  it('round-trips the checkpoint of a room link and marks an invalid checkpoint as damaged', () => {
    const checkpoint = { height: 4_294_967_295, hash: ID }
    expect(parseRoute(roomHref(ID, ['/r'], checkpoint))).toEqual({
      screen: 'room',
      networkId: ID,
      relays: ['/r'],
      checkpoint
    })
    expect(roomHref(ID, [], { height: 33, hash: ID })).toBe(`#/room/${ID}?checkpoint=33-${ID}`)
    for (const text of [
      '',
      '33',
      `0-${ID}`,
      `033-${ID}`,
      `4294967296-${ID}`,
      `33-${ID}0`,
      `33-${ID.toUpperCase()}`,
      `-33-${ID}`,
      `33-${ID}&checkpoint=33-${ID}`
    ])
      expect(parseRoute(`#/room/${ID}?checkpoint=${text}`), text).toMatchObject({
        screen: 'room',
        checkpoint: 'damaged'
      })
  })

  it('ignores trailing punctuation that was copied along with a link', () => {
    const link = roomHref(ID, ['/ip4/10.0.0.1/tcp/1/ws/p2p/12D3KooW'], { height: 16, hash: ID })
    for (const end of ['.', ').', ',', '…', '”', '%E2%80%9D', '%22', '%3E', '%20', '!'])
      for (const href of [link, '#/chain/block/7', '#/agent/shared/ab-_'])
        expect(parseRoute(href + end), href + end).toEqual(parseRoute(href))
  })

  it('drops a room link’s relay addresses that are invalid, duplicated, too long or beyond the maximum count', () => {
    const many = Array.from({ length: MAX_ROOM_RELAYS + 5 }, (_, i) => `relay=/ip4/10.0.0.${i}/tcp/1/ws`).join('&')
    const route = parseRoute(
      `#/room/${ID}?relay=http://evil&relay=/${'x'.repeat(MAX_RELAY_ADDRESS_LENGTH)}&relay=/ip4/10.0.0.0/tcp/1/ws&${many}`
    )
    expect(route).toMatchObject({ screen: 'room' })
    const { relays } = route as Extract<typeof route, { screen: 'room' }>
    expect(relays).toHaveLength(MAX_ROOM_RELAYS)
    expect(new Set(relays).size).toBe(MAX_ROOM_RELAYS)
    expect(relays.every(relay => relay.startsWith('/ip4/10.0.0.'))).toBe(true)
  })
})

describe.each<[string, (hash: string) => string]>([
  ['tracking parameters after a question mark', hash => `${hash}?utm_source=moodle&fbclid=IwA-1`],
  ['parameters that start like the lab’s own', hash => `${hash}&source=chat&ref=x&ts=1&authuser=0`],
  ['HTML entities', hash => hash.replaceAll('&', '&amp;')],
  ['percent-encoding', hash => `#${encodeURIComponent(hash.slice(1))}`],
  ['double percent-encoding', hash => `#${encodeURIComponent(encodeURIComponent(hash.slice(1)))}`],
  ['an encoded query', hash => hash.replace(/\?.*/, encodeURIComponent)],
  ['a second fragment', hash => `${hash}#_=_`],
  ['a zero-width space and a line break', hash => `${hash}%E2%80%8B%0A`],
  ['the end of a Markdown link', hash => `${hash}%29.`]
])('a link that arrives with %s', (_, mangle) => {
  it('opens the same screen', () => {
    const room = roomHref(ID, ['/ip4/10.0.0.1/tcp/1/ws', '/dns4/a.test/tcp/443/wss'], { height: 16, hash: ID })
    for (const hash of [room, '#/', '#/chain/block/7', '#/agent/shared/ab-_', '#/proof/block/2'])
      expect(parseRoute(mangle(hash)), hash).toEqual(parseRoute(hash))
    for (const path of ['/lab/lesson/3', '/class/teacher=ab-_c']) expect(repairHash(mangle(`#${path}`)).path).toBe(path)
  })

  it('opens the same lab run', () => {
    const query = 'r=midnight.lowestHash&n=4&s=7&t=6090&a=split.0-1.5900'
    expect(parseLabLink(repairHash(mangle(`#/lab?${query}`)).query)).toEqual(parseLabLink(query)!)
  })
})

describe('blockQuery', () => {
  it('treats a block id made of digits as a height, and any other id as a hash', () => {
    expect(blockQuery('128')).toBe(128)
    expect(blockQuery('ab12')).toBe('ab12')
    // 64 digits are too many for a number, so they must be a hash that happens to have no letters.
    expect(blockQuery('1'.repeat(64))).toBe('1'.repeat(64))
  })

  it('round-trips a block id through blockHref and parseRoute', () => {
    expect(parseRoute(blockHref(7))).toEqual({ screen: 'block', id: '7' })
    expect(parseRoute(blockHref(ID))).toEqual({ screen: 'block', id: ID })
  })
})
