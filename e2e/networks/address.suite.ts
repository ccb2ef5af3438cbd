/** The address that a laptop advertises, with several adapters and on changing networks. */
import { afterEach, expect, it } from 'vitest'
import { stopDrawing, showTab } from '../support/page.ts'
import { waitFor } from '../support/wait.ts'
import { Host, removeAllHosts } from './support/host.ts'
import { Lan } from './support/lan.ts'
import { startServerOn } from './support/programs.ts'
import {
  classLink,
  expectHealthyRoom,
  joinClass,
  LAPTOP_URL,
  projectorUrl,
  readProjector,
  reported,
  SETTLE_MS,
  startClass,
  expectPaymentWorks
} from './support/room.ts'

afterEach(removeAllHosts)

/** Checks that the terminal, the projector view and its QR code all name `address`. */
async function expectAdvertised(server, projector, address) {
  await projector.locator('.address').getByText(address).waitFor()
  const shown = await readProjector(projector)
  const pageUrl = `http://${address}/`
  const { code } = (await server.openClass()).invitation
  expect(shown).toEqual({ address, qr: await classLink(server, pageUrl), code: `${code.slice(0, 4)}-${code.slice(4)}` })
  const printed = async () => [...server.output().matchAll(/(?:running at|Students now open) (\S+)/g)].at(-1)[1]
  await waitFor('the terminal to name the address', printed, url => url === pageUrl, SETTLE_MS)
  return shown
}

function addAdapter(host, name, address) {
  host.ip(
    `link add ${name} up type veth peer name ${name}p`,
    `link set ${name}p up`,
    `address add ${address} dev ${name}`
  )
}

it('prefers the Wi-Fi to a container bridge and a VPN, and lets the teacher choose another adapter', () =>
  reported('address-adapters', async () => {
    const laptop = new Host()
    // The system lists adapters in the order of their creation.
    addAdapter(laptop, 'docker0', '172.17.0.1/16')
    addAdapter(laptop, 'tun0', '10.8.0.2/24')
    const wifi = new Lan()
    wifi.add(7, laptop)
    // The VPN takes all traffic to the internet.
    laptop.ip('route add 0.0.0.0/1 dev tun0', 'route add 128.0.0.0/1 dev tun0')
    const server = await startServerOn(laptop, ['--host', '0.0.0.0'])
    const projector = await laptop.open(await projectorUrl(server))
    const { qr } = await expectAdvertised(server, projector, '192.168.50.7:8080')
    expect(await wifi.add(20).get(qr)).toContain('Quorumble')

    const teacher = await laptop.open(await server.teacherUrl())
    await teacher.getByLabel('Students open').selectOption('10.8.0.2:8080')
    await expectAdvertised(server, projector, '10.8.0.2:8080')
    laptop.ip('link delete tun0')
    await expectAdvertised(server, projector, '192.168.50.7:8080')
  }))

it('runs a class on a network that has only IPv6', () =>
  reported('address-ipv6', async () => {
    const wifi = new Lan()
    const [laptop, ...phones] = [7, 20, 21, 22].map(number => {
      const host = wifi.add(number)
      host.ip('address flush dev wlan0 scope global', `address add fd00:50::${number}/64 dev wlan0 nodad`)
      host.ip('route add default via fd00:50::1')
      return host
    })
    const server = await startServerOn(laptop, ['--host', '::'])
    const projector = await laptop.open(await projectorUrl(server))
    const { qr } = await readProjector(projector)
    const pageUrl = 'http://[fd00:50::7]:8080/'
    expect(qr).toBe(await classLink(server, pageUrl))
    expect(server.output()).toContain(`running at ${pageUrl}`)
    await projector.close()
    const students = await Promise.all(phones.map((phone, index) => joinClass(phone, qr, `Student ${index + 1}`)))
    // Chromium gathers no ICE candidates on such a host, so all links are relayed.
    await expectHealthyRoom(server, students)
    await expectPaymentWorks(students[0], students[1])
  }))

it('follows the laptop to another network, where the students get their places back', () =>
  reported('address-move', async () => {
    const names = ['Anna', 'Ben', 'Cleo']
    const { wifi, laptop, server, students } = await startClass(names)
    const projector = await laptop.open(await projectorUrl(server))
    const staleProjector = await laptop.open(await projectorUrl(server, LAPTOP_URL))
    await staleProjector.locator('.address').waitFor()

    wifi.renumber('192.168.60')
    await staleProjector.getByText('this page’s address no longer works').waitFor()
    expect(await staleProjector.locator('.address, .join-code, .qr').count()).toBe(0)
    await staleProjector.close()
    const { address, qr } = await expectAdvertised(server, projector, '192.168.60.7:8080')

    // Anna types the new address into her open page, which proves her place. The others scan the QR code, and must ask.
    const [anna, ...others] = students
    await showTab(anna.page)
    await anna.page.getByLabel('New address of the class').fill(address)
    await anna.page.getByRole('button', { name: 'Follow the class' }).tap()
    await anna.page.waitForURL(`http://${address}/**`)
    await showTab(anna.page)
    await anna.page.getByRole('button', { name: 'Join as Anna' }).tap()
    await stopDrawing(anna.page)
    const returned = await Promise.all(others.map(({ host, name }) => joinClass(host, qr, name)))
    for (const { page } of returned) {
      await showTab(page)
      await page.getByRole('button', { name: 'Yes, that is me' }).tap()
      await stopDrawing(page)
    }
    const teacher = await laptop.open(await server.teacherUrl())
    await teacher.getByRole('button', { name: 'Approve 2 matches' }).click()

    await expectHealthyRoom(server, [anna, ...returned])
    const listed = () =>
      teacher.getByRole('region', { name: 'Students', exact: true }).locator('.name strong').allInnerTexts()
    await waitFor('one entry for each student', listed, all => String(all.sort()) === String(names), SETTLE_MS)
  }))
