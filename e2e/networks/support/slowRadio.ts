/**
 * Passes Ethernet frames between two UDP ports of the loopback address, late and in order. It stands in for the
 * kernel's netem, which many containers and virtual machines lack.
 *
 * Usage: node slowRadio.ts PORT. The two ends send from PORT + 1 and PORT + 2. Each frame takes `DELAY_MS`.
 */
import { createSocket } from 'node:dgram'
import { setTimeout as sleep } from 'node:timers/promises'

/** A message between two hosts passes two radios, and so takes 200 to 1,500 ms. */
const DELAY_MS = { min: 100, max: 750 }

const port = Number(process.argv[2])
const socket = createSocket('udp4')

function laneTo(to: number) {
  let previous = Promise.resolve()
  return (frame: Buffer) => {
    const delayMs = DELAY_MS.min + Math.random() * (DELAY_MS.max - DELAY_MS.min)
    previous = Promise.all([previous, sleep(delayMs)]).then(() => socket.send(frame, to, '127.0.0.1'))
  }
}

const [toFirst, toSecond] = [laneTo(port + 1), laneTo(port + 2)]
socket.on('message', (frame, sender) => (sender.port === port + 1 ? toSecond(frame) : toFirst(frame)))
socket.bind(port, '127.0.0.1', () => process.stdout.write('listening\n'))
