/** A class on an ordinary Wi-Fi, over plain http and with the server's default settings. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { waitFor } from '../support/wait.ts'
import { removeAllHosts } from './support/host.ts'
import {
  directLinks,
  expectHealthyRoom,
  expectPaymentWorks,
  reported,
  SETTLE_MS,
  startClass,
  statuses,
  waitForDirectLinks,
  waitForFinalBlocks
} from './support/room.ts'

describe('a class over plain http', () => {
  let room
  beforeAll(() =>
    reported('wifi', async () => (room = await startClass(['Anna', 'Ben', 'Cleo', 'Dev']))).then(() => undefined)
  )
  afterAll(removeAllHosts)

  it('links the students directly, although the page is not a secure context', () =>
    reported('wifi-links', async () => {
      const [anna, ben] = room.students
      expect(await anna.page.evaluate(() => isSecureContext)).toBe(false)
      await waitForDirectLinks(room.students)
      await expectPaymentWorks(anna, ben)
    }))

  it('finalises blocks and a transfer while 5 % of all packets are lost', () =>
    reported('wifi-loss', async () => {
      const dropped = await room.wifi.withPacketLoss(5, async () => {
        await expectPaymentWorks(room.students[2], room.students[3])
        await waitForFinalBlocks(room.students, 15)
      })
      expect(dropped).toBeGreaterThan(20)
      await expectHealthyRoom(room.server, room.students)
      await waitForDirectLinks(room.students)
    }))
})

describe('a class without an anchor', () => {
  afterAll(removeAllHosts)

  it('continues over the direct links after the server stops', () =>
    reported('wifi-stop', async () => {
      const { server, students } = await startClass(['Anna', 'Ben', 'Cleo', 'Dev'], { flags: ['--recovery', 'proven'] })
      await waitForDirectLinks(students)
      server.signal('SIGINT')
      expect(await server.exited).toBe(0)
      await waitForFinalBlocks(students, 5)
      await expectPaymentWorks(students[1], students[0])
    }))
})

describe('a class with client isolation', () => {
  afterAll(removeAllHosts)

  it('works through the server, and no node ever reports a direct link', () =>
    reported('wifi-isolation', async () => {
      const { server, students } = await startClass(['Anna', 'Ben', 'Cleo'], { isolated: true })
      const [anna, ben] = students
      // A host that could be reached would refuse the connection, for which curl exits with 7 at once.
      await expect(anna.host.get('http://192.168.50.21:9/', '--max-time', '1')).rejects.toMatchObject({ code: 28 })
      await expectPaymentWorks(anna, ben)
      // Thirty blocks outlast several attempts to open a direct link.
      const until = (await server.status()).finalHeight + 30
      const linksSeen = new Set()
      const sample = async () => {
        const nodes = await statuses(students)
        for (const node of nodes) linksSeen.add(directLinks(node))
        return nodes[0].finalHeight
      }
      await waitFor(`final block ${until}`, sample, height => height >= until, 2 * SETTLE_MS)
      expect([...linksSeen]).toEqual([0])
      await expectHealthyRoom(server, students)
    }))
})
