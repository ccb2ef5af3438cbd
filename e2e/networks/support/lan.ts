/** A local network: a switch that connects test hosts, and can act as their router. */
import { fileURLToPath } from 'node:url'
import { waitFor } from '../../support/wait.ts'
import { Host } from './host.ts'

const SLOW_RADIO = fileURLToPath(new URL('slowRadio.ts', import.meta.url))
/** Each slow radio uses three UDP ports of the router, from here upwards. */
const FIRST_RADIO_PORT = 20_000
const RADIO_START_MS = 20_000

export class Lan {
  private subnet: string
  readonly #router = new Host()
  readonly #ports = new Map<Host, string>()

  /** @param subnet the first three bytes of a /24 network, in which the router is number 1 */
  constructor(subnet = '192.168.50') {
    this.subnet = subnet
    // Without snooping the switch floods multicast, which browsers need to resolve mDNS candidates.
    this.#router.ip('link add switch up type bridge mcast_snooping 0', `address add ${subnet}.1/24 dev switch`)
  }

  /** Connects a host through a new adapter named wlan0. `number` is the last byte of its address. */
  add(number: number, host = new Host()): Host {
    const port = `port${number}`
    this.#ports.set(host, port)
    this.#router.ip(`link add ${port} up master switch type veth peer name wlan0 netns ${host.namespace}`)
    host.ip('link set wlan0 up')
    this.#assignAddress(host)
    return host
  }

  /** Like `add`, but with a delay. A packet between two hosts with slow radios takes 200 to 1,500 ms. */
  async addWithSlowRadio(number: number, host = new Host()): Promise<Host> {
    const router = this.#router
    const [port, adapter] = [`port${number}`, `air${number}`]
    const udpPort = FIRST_RADIO_PORT + 3 * number
    const radio = router.start(process.execPath, SLOW_RADIO, String(udpPort))
    for (const [index, name] of [port, adapter].entries()) {
      const udp = `UDP-DATAGRAM:127.0.0.1:${udpPort},bind=127.0.0.1:${udpPort + 1 + index}`
      router.start('socat', `TUN,tun-type=tap,tun-name=${name},iff-no-pi`, udp)
    }
    const state = async () => radio.output() + (await router.run('ip', '-brief', 'link'))
    const isReady = (text: string) => ['listening', `${port} `, `${adapter} `].every(part => text.includes(part))
    await waitFor(`the radio of ${host.namespace}`, state, isReady, RADIO_START_MS)
    this.#ports.set(host, port)
    router.ip(`link set ${port} up master switch`, `link set ${adapter} netns ${host.namespace} name wlan0`)
    host.ip('link set wlan0 up')
    this.#assignAddress(host)
    return host
  }

  #assignAddress(host: Host): void {
    const number = this.#ports.get(host)!.slice('port'.length)
    host.ip(`address add ${this.subnet}.${number}/24 dev wlan0`, `route replace default via ${this.subnet}.1`)
  }

  /** Gives every host an address in another subnet, as if all had switched to a hotspot. */
  renumber(subnet: string): void {
    this.subnet = subnet
    this.#router.ip(`address add ${subnet}.1/24 dev switch`)
    for (const host of this.#ports.keys()) {
      host.ip('address flush dev wlan0 scope global')
      this.#assignAddress(host)
    }
  }

  /** Client isolation: isolated hosts reach only hosts that are not isolated. */
  isolate(host: Host): void {
    this.#router.ip(`link set ${this.#ports.get(host)} type bridge_slave isolated on`)
  }

  /** Drops all of a host's packets while its adapter stays up, so that the host notices nothing. */
  setInRange(host: Host, isInRange: boolean): void {
    this.#router.ip(`link set ${this.#ports.get(host)} ${isInRange ? 'master switch' : 'nomaster'}`)
  }

  /** Takes the carrier from a host's adapter, which its browser reports as being offline. */
  setCarrier(host: Host, hasCarrier: boolean): void {
    this.#router.ip(`link set ${this.#ports.get(host)} ${hasCarrier ? 'up' : 'down'}`)
  }

  /**
   * Drops a share of all packets at random while `during` runs.
   * @returns the number of packets dropped
   */
  async withPacketLoss(percent: number, during: () => Promise<void>): Promise<number> {
    const chain = `type filter hook forward priority 0; numgen random mod 100 < ${percent} counter drop;`
    await this.#router.run('nft', `table bridge loss { chain loss { ${chain} }; }`)
    try {
      await during()
      return Number(/packets (\d+)/.exec(await this.#router.run('nft', 'list table bridge loss'))?.[1])
    } finally {
      await this.#router.run('nft', 'delete table bridge loss')
    }
  }

  /**
   * Connects this network to an outer one through a NAT that admits only replies.
   * @param kind a symmetric NAT uses a new public port for every destination, which defeats STUN
   */
  async connectThroughNat(outer: Lan, number: number, kind: 'cone' | 'symmetric'): Promise<void> {
    outer.add(number, this.#router)
    await this.#router.run('sh', '-c', 'echo 1 > /proc/sys/net/ipv4/ip_forward')
    const translate = `oifname wlan0 masquerade ${kind === 'symmetric' ? 'fully-random' : ''}`
    const firewall = 'iifname wlan0 ct state new drop'
    await this.#router.run(
      'nft',
      `table ip router {
        chain translate { type nat hook postrouting priority srcnat; ${translate}; }
        chain to_router { type filter hook input priority filter; ${firewall}; }
        chain to_hosts { type filter hook forward priority filter; ${firewall}; }
      }`
    )
  }
}
