/** Sets up a server and one tab per engine, shared by the tests of a `describe` block. */
import { afterAll, afterEach, beforeAll } from 'vitest'
import { startServer, type RunningServer, type ServerOptions } from '../../support/server.ts'
import { Browser, type BrowserOptions } from './browser.ts'
import type { Device, Engine } from './driver.ts'
import { reportFailure } from './failureReport.ts'
import { startProxy, type Proxy } from './proxy.ts'
import type { Tab } from './tab.ts'

export interface Room {
  server: RunningServer
  browsers: Browser[]
  /** The first tab of each browser. */
  tabs: Tab[]
  /** The page's address, with the host name that the room was set up for. */
  url: string
}

interface RoomOptions extends BrowserOptions {
  intervalMs?: number
  /** The device of each engine, if they differ. */
  devices?: readonly Device[]
  /** Is called after the earlier hooks have run. */
  serverOptions?: () => ServerOptions
  /** Returns the ports of the test's other servers, which the browsers may also reach. */
  otherPorts?: () => number[]
}

/**
 * Registers the test hooks that start and stop the room. The fields of the returned object are set
 * only once the tests run.
 */
export function useRoom(engines: readonly Engine[], host: string, options: RoomOptions = {}): Room {
  const { intervalMs, devices, serverOptions, otherPorts = () => [], ...browserOptions } = options
  const room = { browsers: [] as Browser[], tabs: [] as Tab[] } as Room
  let proxy: Proxy | undefined

  beforeAll(async () => {
    room.server = await startServer({ intervalMs, ...serverOptions?.() })
    room.url = `http://${host}:${room.server.port}/`
    proxy = await startProxy(room.server.port, ...otherPorts())
    for (const [index, engine] of engines.entries()) {
      const device = devices?.[index] ?? options.device ?? 'laptop'
      const browser = await Browser.launch(engine, proxy.port, { ...browserOptions, device })
      room.browsers.push(browser)
      room.tabs.push(await browser.newTab())
    }
    console.log(room.browsers.map(({ engine, version }) => `${engine} ${version}`).join(', '))
  })

  afterEach(({ task }) =>
    reportFailure(task, room.server, Object.fromEntries(room.tabs.map((tab, i) => [`${i}-${tab.engine}`, tab])))
  )

  afterAll(async () => {
    await Promise.allSettled(room.browsers.map(browser => browser.close()))
    await proxy?.stop()
    await room.server?.stop()
  })

  return room
}
