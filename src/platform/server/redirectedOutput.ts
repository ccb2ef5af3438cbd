/**
 * Writes standard output and standard error when they are redirected to a file. Node's own stream for a file
 * takes a partial write for a whole one, and loses whatever a full disk refuses.
 */
import { fstatSync, writeFileSync } from 'node:fs'
import { AppendingFile } from './appendingFile'
import { isNoSpace } from './diskSpace'

/** The output that a service holds in memory while the disk is full. It is some 10,000 lines. */
const MAX_WAITING_OUTPUT_BYTES = 1024 * 1024

type StandardStream = NodeJS.WriteStream & { fd: number }

/** Returns the standard streams that go to a file, grouped by file. */
function streamsByFile(): StandardStream[][] {
  const files = new Map<string, StandardStream[]>()
  for (const stream of [process.stdout, process.stderr]) {
    // A worker thread's streams have no descriptor.
    const stats = typeof stream.fd === 'number' ? fstatSync(stream.fd, { bigint: true }) : null
    if (!stats?.isFile()) continue
    const id = `${stats.dev}/${stats.ino}`
    files.set(id, [...(files.get(id) ?? []), stream])
  }
  return [...files.values()]
}

/** Makes a partial write an error of its stream, so that a command cannot succeed with a truncated result. */
export function detectPartialOutput(): void {
  for (const stream of streamsByFile().flat())
    stream._write = (bytes: Uint8Array, _encoding, done) => {
      try {
        writeFileSync(stream.fd, bytes)
      } catch (error) {
        return done(error as Error)
      }
      done()
    }
}

/** Keeps a service's log whole while its disk is full, because those lines explain what went wrong. */
export function holdOutputOnFullDisk(): void {
  for (const streams of streamsByFile()) {
    const append = openLog(streams[0]!.fd)
    for (const stream of streams)
      stream._write = (bytes: Uint8Array, _encoding, done) => {
        append(bytes)
        done()
      }
  }
}

function openLog(descriptor: number): (bytes: Uint8Array) => void {
  const name = descriptor === process.stdout.fd ? 'Standard output' : 'Standard error'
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
      if (droppedBytes > 0) report(`${name} lost ${droppedBytes} bytes while the disk was full.`)
      droppedBytes = 0
    }
  })
  return bytes => {
    if (!file.append(bytes)) droppedBytes += bytes.length
  }
}
