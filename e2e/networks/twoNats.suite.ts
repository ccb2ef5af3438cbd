/**
 * A remote workshop: the server is on the internet behind nginx with TLS, and each of two students
 * is behind a NAT. nginx and coturn use the configurations from the manual.
 */
import { afterEach, expect, it } from 'vitest'
import { PUBLIC_NAME, removeAllHosts } from './support/host.ts'
import { Lan } from './support/lan.ts'
import { documentedSite, startNginx, startServerOn, startTurnServer } from './support/programs.ts'
import {
  directLinks,
  classLink,
  expectHealthyRoom,
  expectPaymentWorks,
  joinClass,
  reported,
  statuses,
  waitForDirectLinks,
  waitForFinalBlocks
} from './support/room.ts'

afterEach(removeAllHosts)

const ROOM_URL = `https://${PUBLIC_NAME}/`

async function startWorkshop(nat, flags) {
  const internet = new Lan('203.0.113')
  const box = internet.add(10)
  const secret = startTurnServer(box)
  const server = await startServerOn(
    box,
    ['--public-url', ROOM_URL, ...flags],
    !flags.some(flag => flag.startsWith('turn:')) ? [] : [`QUORUMBLE_TURN_SECRET=${secret}`]
  )
  await startNginx(box, documentedSite(box))
  const link = await classLink(server, ROOM_URL)
  const homes = [new Lan('192.168.1'), new Lan('192.168.2')]
  for (const [index, home] of homes.entries()) await home.connectThroughNat(internet, 101 + index, nat)
  // A room needs four members before students vote, so the first home has two.
  const students = await Promise.all([
    joinClass(homes[0].add(20), link, 'Anna'),
    joinClass(homes[1].add(20), link, 'Ben'),
    joinClass(homes[0].add(21), link, 'Cleo')
  ])
  await expectHealthyRoom(server, students)
  return { server, students }
}

/** The room has no anchor, so that finality without the server shows that the links carry the votes. */
async function expectRoomOutlivesServer(nat, iceServer) {
  const { server, students } = await startWorkshop(nat, ['--ice-server', iceServer, '--recovery', 'proven'])
  await waitForDirectLinks(students)
  server.signal('SIGKILL')
  await waitForFinalBlocks(students, 3)
  await expectPaymentWorks(students[0], students[1])
}

it('works through the server by default, without asking any STUN server', () =>
  reported('nats-default', async () => {
    const { server, students } = await startWorkshop('cone', [])
    await expectPaymentWorks(students[0], students[1])
    expect((await server.api('bootstrap')).iceServers ?? []).toEqual([])
    expect(directLinks((await statuses(students))[1])).toBe(0)
  }))

it('links the homes directly with STUN', () =>
  reported('nats-stun', () => expectRoomOutlivesServer('cone', 'stun:203.0.113.10:3478')))

it('links homes behind symmetric NATs with TURN', () =>
  reported('nats-turn', () => expectRoomOutlivesServer('symmetric', 'turn:203.0.113.10:3478')))
