/**
 * Writes standard output and standard error where Node's own streams fall short. The stream for a file takes a partial
 * write for a whole one, and loses whatever a full disk refuses. That for a terminal blocks the process after Ctrl-S.
 */
import { fstatSync, writeFileSync } from 'node:fs'
import { AppendingFile } from './appendingFile.ts'
import { isNoSpace } from './diskSpace.ts'

/** The output that a service keeps in memory while it cannot be written. It is some 10,000 lines. */
const MAX_WAITING_OUTPUT_BYTES = 1024 * 1024

type StandardStream = NodeJS.WriteStream & { fd: number }

/** Returns the standard streams that are wanted, grouped by the file or terminal that they go to. */
function streamsByTarget(isWanted: (stream: StandardStream) => boolean): StandardStream[][] {
  const targets = new Map<string, StandardStream[]>()
  for (const stream of [process.stdout, process.stderr]) {
    // A worker thread's streams have no descriptor.
    if (typeof stream.fd !== 'number' || !isWanted(stream)) continue
    const { dev, ino } = fstatSync(stream.fd, { bigint: true })
    targets.getOrInsert(`${dev}/${ino}`, []).push(stream)
  }
  return [...targets.values()]
}

const goesToFile = ({ fd }: StandardStream): boolean => fstatSync(fd).isFile()

/**
 * Makes writes to a terminal fail with EAGAIN instead of waiting. Node has no public call for that. A console of Windows
 * is left alone, because it shows raw bytes in the wrong encoding.
 * @returns whether the stream is such a terminal
 */
function stopBlocking(stream: StandardStream): boolean {
  const { _handle } = stream as { _handle?: { setBlocking?(isBlocking: boolean): number } }
  return stream.isTTY && process.platform !== 'win32' && _handle?.setBlocking?.(false) === 0
}

/** Makes a partial write an error of its stream, so that a command cannot succeed with a truncated result. */
export function detectPartialOutput(): void {
  for (const stream of streamsByTarget(goesToFile).flat())
    stream._write = (bytes: Uint8Array, _encoding, done) => {
      try {
        writeFileSync(stream.fd, bytes)
      } catch (error) {
        return done(error as Error)
      }
      done()
    }
}

/**
 * Keeps a service running and its log whole while the log's disk is full, because those lines explain what went wrong,
 * and while its terminal is held.
 */
export function queueOutput(): void {
  for (const streams of streamsByTarget(stream => goesToFile(stream) || stopBlocking(stream))) {
    const append = openLog(streams[0]!)
    for (const stream of streams)
      stream._write = (chunk: Uint8Array | string, encoding, done) => {
        append(typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk)
        done()
      }
  }
}

function openLog({ fd: descriptor, isTTY }: StandardStream): (bytes: Uint8Array) => void {
  const name = descriptor === process.stdout.fd ? 'Standard output' : 'Standard error'
  const obstacle = isTTY ? 'the terminal was held' : 'the disk was full'
  const report = (text: string): void => void process.stderr.write(`${text}\n`)
  let droppedBytes = 0
  const file = new AppendingFile(descriptor, MAX_WAITING_OUTPUT_BYTES, {
    onFailure(error) {
      if (isNoSpace(error))
        report(
          `${name} cannot be written to its file, because the disk is full. Free some space, and the lines that are waiting will follow.`
        )
    },
    onRecovery() {
      if (droppedBytes > 0) report(`${name} lost ${droppedBytes} bytes while ${obstacle}.`)
      droppedBytes = 0
    }
  })
  return bytes => {
    if (!file.append(bytes)) droppedBytes += bytes.length
  }
}
