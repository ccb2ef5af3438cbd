/** Installs the package outside the repository, and uses its room, testnet and class on a WebKit phone. */
import { afterAll, beforeAll, describe, it } from 'vitest'
import { install, type Installed } from '../support/installed.ts'
import { CLASS_MS, PhoneClass } from './support/phoneClass.ts'
import { INSECURE_HOST } from './support/proxy.ts'
import { useRoom } from './support/room.ts'
import type { Tab } from './support/tab.ts'

/** Paints one stroke on the pixel wall, and waits until each of the screens shows it as final. */
async function paintAndWait(phone: Tab, screens: Tab[]): Promise<void> {
  await phone.app.click(/^Red$/)
  await phone.app.drag('#wall', [
    [0.1, 0.1],
    [0.3, 0.1]
  ])
  for (const { app } of screens) await app.waitForElement('#wall [style*="background-color: rgb"]')
  await phone.app.waitForText(/Every pixel that you see is final/, CLASS_MS)
}

describe.each(['npm pack', 'git URL'] as const)('the package from %s', source => {
  let installed: Installed
  beforeAll(async () => {
    installed = await install(source)
  })
  afterAll(() => installed?.remove())

  describe.each([
    ['room', []],
    ['testnet', ['testnet']]
  ])('as a %s', (_, args) => {
    const serverOptions = () => ({ program: installed.program, args })
    const room = useRoom(['WebKit'], INSECURE_HOST, { device: 'phone', serverOptions })

    it('runs an application on a phone', async () => {
      const phone = room.tabs[0]!
      await phone.open(`${room.url}#/apps`)
      await phone.click(/^Open: Pixel wall/)
      await phone.click(/^Take part$/)
      await paintAndWait(phone, [phone])
    })
  })

  describe('as a class', () => {
    const room = new PhoneClass({ Wendy: 'WebKit' }, () => ({ program: installed.program }))

    it('shows a phone’s stroke on the projector', async () => {
      await room.join()
      await room.teacher.click(/^Show: Pixel wall/)
      await paintAndWait(room.phones[0]!, [room.projector, ...room.phones])
    })
  })
})
