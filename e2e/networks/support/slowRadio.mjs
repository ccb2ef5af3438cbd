// @ts-check
/**
 * Passes Ethernet frames between two UDP ports of the loopback address, late and in order. It stands in for the
 * kernel's netem, which many containers and virtual machines lack.
 *
 * Usage: node slowRadio.mjs PORT. The two ends send from PORT + 1 and PORT + 2. Each frame takes `DELAY_MS`.
 */
import { createSocket } from 'node:dgram'

/** A message between two hosts passes two radios, and so takes 200 to 1,500 ms. */
const DELAY_MS = { min: 100, max: 750 }

const port = Number(process.argv[2])
const socket = createSocket('udp4')

/** @param {number} to */
function laneTo(to) {
  let previous = Promise.resolve()
  /** @param {Buffer} frame */
  return frame => {
    const delayMs = DELAY_MS.min + Math.random() * (DELAY_MS.max - DELAY_MS.min)
    const due = new Promise(resolve => void setTimeout(resolve, delayMs))
    previous = Promise.all([previous, due]).then(() => socket.send(frame, to, '127.0.0.1'))
  }
}

const [toFirst, toSecond] = [laneTo(port + 1), laneTo(port + 2)]
socket.on('message', (frame, sender) => (sender.port === port + 1 ? toSecond(frame) : toFirst(frame)))
socket.bind(port, '127.0.0.1', () => process.stdout.write('listening\n'))
