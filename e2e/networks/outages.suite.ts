/**
 * Devices that leave the Wi-Fi for minutes. The durations are longer than every timeout in the
 * default settings, including the two minutes after which a server may force a recovery.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { removeAllHosts } from './support/host.ts'
import {
  expectHealthyRoom,
  expectPaymentWorks,
  joinClass,
  pay,
  reported,
  startClass,
  statuses,
  waitForDirectLinks,
  waitForFinalBlocks
} from './support/room.ts'

const SHORT_OUTAGE_MS = 30_000
const LONG_OUTAGE_MS = 180_000

let room

function withClass(flags) {
  beforeAll(() =>
    reported('outages', async () => {
      room = await startClass(['Anna', 'Ben', 'Cleo', 'Dev', 'Emi'], { flags })
      await waitForDirectLinks(room.students)
    })
  )
  afterAll(removeAllHosts)
}

async function expectRecovery(nodes = room.students) {
  await expectHealthyRoom(room.server, nodes)
  await waitForDirectLinks(nodes)
}

async function addTeachersTab() {
  const nodes = [...room.students, await joinClass(room.laptop, room.link, 'Teacher')]
  await expectRecovery(nodes)
  return nodes
}

describe('a class with outages', () => {
  withClass([])

  const finalHeight = async () => Math.max(...(await statuses(room.students)).map(own => own.finalHeight))

  /**
   * Waits out the outage, and checks that the students finalise nothing meanwhile.
   * @returns a function that waits until a transfer that was sent during the outage is final
   */
  async function waitWithoutLaptop() {
    // Messages that were already on their way may finalise another block or two.
    await sleep(SHORT_OUTAGE_MS)
    const before = await finalHeight()
    const waitUntilFinal = await pay(room.students[0], room.students[1])
    await sleep(LONG_OUTAGE_MS - SHORT_OUTAGE_MS)
    expect(await finalHeight()).toBe(before)
    return waitUntilFinal
  }

  it.each([SHORT_OUTAGE_MS, LONG_OUTAGE_MS])('takes back a phone that was offline for %i ms', outageMs =>
    reported('outages-phone', async () => {
      const [anna, ...others] = room.students
      room.wifi.setCarrier(anna.host, false)
      const waitUntilFinal = await pay(anna, others[0])
      await Promise.all([sleep(outageMs), waitForFinalBlocks(others, 4)])
      room.wifi.setCarrier(anna.host, true)
      await waitUntilFinal()
      await expectRecovery()
    })
  )

  it('waits for a server that was suspended, and loses no payment', () =>
    reported('outages-lid', async () => {
      room.server.signal('SIGSTOP')
      const waitUntilFinal = await waitWithoutLaptop()
      room.server.signal('SIGCONT')
      await waitUntilFinal()
      await expectRecovery()
    }))

  it('keeps one chain when the server is cut off together with a voting tab of the teacher', () =>
    reported('outages-teacher', async () => {
      const nodes = await addTeachersTab()
      room.wifi.setInRange(room.laptop, false)
      const waitUntilFinal = await waitWithoutLaptop()
      room.wifi.setInRange(room.laptop, true)
      await waitUntilFinal()
      await expectRecovery(nodes)
    }))
})

describe('a class without an anchor', () => {
  withClass(['--recovery', 'proven'])

  /** Checks that the students finalise a transfer without the laptop, and waits out the outage. */
  async function continueWithoutLaptop() {
    const outage = sleep(LONG_OUTAGE_MS)
    await waitForFinalBlocks(room.students, 4)
    await expectPaymentWorks(room.students[0], room.students[1])
    await outage
  }

  it('takes back a server that was suspended', () =>
    reported('outages-lid-proven', async () => {
      room.server.signal('SIGSTOP')
      await continueWithoutLaptop()
      room.server.signal('SIGCONT')
      await expectRecovery()
    }))

  it('keeps one chain when the server is cut off together with a voting tab of the teacher', () =>
    reported('outages-teacher-proven', async () => {
      const nodes = await addTeachersTab()
      room.wifi.setInRange(room.laptop, false)
      // Messages that were already on their way may finalise another block or two.
      await waitForFinalBlocks(room.students, 2)
      const { finalHeight } = await room.server.status()
      await continueWithoutLaptop()
      expect(await room.server.status()).toMatchObject({ finalHeight })
      room.wifi.setInRange(room.laptop, true)
      await expectRecovery(nodes)
    }))
})
