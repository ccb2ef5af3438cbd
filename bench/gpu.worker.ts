/**
 * The worker of the GPU benchmark. It reads one batch of a proof-of-space plot and times each step
 * of scanning it.
 */
import { scanLeavesFast } from '../src/core/plots/fastScan'
import { READ_LEAVES } from '../src/node/runtime/plots/plotFile'
import { createGpuScanner } from '../src/tab/plots/gpuScanner'

const ROUNDS = 100
const BYTES = 32 * READ_LEAVES

/** `FileSystemSyncAccessHandle` exists only in workers, so the DOM types do not include it. */
interface AccessHandle {
  read(bytes: Uint8Array, options: { at: number }): number
  write(bytes: Uint8Array, options: { at: number }): number
  flush(): void
  close(): void
}

export interface GpuTimings {
  /**
   * The time to read the batch from disk. `processor` is the time to scan it on the CPU, `handing`
   * the time to copy it to the GPU and back, and `card` the time for the whole GPU scan. Each of
   * the four is the fastest of all rounds, in ms.
   */
  reading: number
  processor: number
  handing: number
  card: number
  same: boolean
}

async function requestDevice(): Promise<GPUDevice> {
  const device = await (await navigator.gpu.requestAdapter())?.requestDevice()
  if (device === undefined) throw new Error('WebGPU is not available.')
  return device
}

/** Uploads all plot entries (leaves) to the GPU and reads back one 32-bit word per entry. */
async function copyToGpuAndBack(device: GPUDevice, leaves: Uint8Array<ArrayBuffer>): Promise<void> {
  const input = device.createBuffer({ size: BYTES, usage: GPUBufferUsage.COPY_DST | GPUBufferUsage.COPY_SRC })
  const output = device.createBuffer({ size: BYTES / 8, usage: GPUBufferUsage.MAP_READ | GPUBufferUsage.COPY_DST })
  device.queue.writeBuffer(input, 0, leaves)
  const commands = device.createCommandEncoder()
  commands.copyBufferToBuffer(input, 0, output, 0, BYTES / 8)
  device.queue.submit([commands.finish()])
  await output.mapAsync(GPUMapMode.READ)
  output.getMappedRange().slice(0)
  for (const buffer of [input, output]) buffer.destroy()
}

async function measure(): Promise<GpuTimings> {
  const scanOnGpu = await createGpuScanner()
  if (scanOnGpu === null) throw new Error('WebGPU is not available.')
  const device = await requestDevice()
  const file = await (await navigator.storage.getDirectory()).getFileHandle('leaves', { create: true })
  const handle = await (file as unknown as { createSyncAccessHandle(): Promise<AccessHandle> }).createSyncAccessHandle()
  const leaves = new Uint8Array(BYTES)
  for (let round = 0; round < ROUNDS; round++) {
    for (let at = 0; at < BYTES; at += 1 << 16) crypto.getRandomValues(leaves.subarray(at, at + (1 << 16)))
    handle.write(leaves, { at: round * BYTES })
  }
  handle.flush()
  const timings: GpuTimings = { reading: Infinity, processor: Infinity, handing: Infinity, card: Infinity, same: true }
  const time = async <T>(
    what: 'reading' | 'processor' | 'handing' | 'card',
    work: () => T | Promise<T>
  ): Promise<T> => {
    const began = performance.now()
    const result = await work()
    timings[what] = Math.min(timings[what], performance.now() - began)
    return result
  }
  for (let round = 0; round < ROUNDS; round++) {
    const challenge = crypto.getRandomValues(new Uint8Array(32))
    const read = await time('reading', () => {
      const bytes = new Uint8Array(BYTES)
      handle.read(bytes, { at: round * BYTES })
      return bytes
    })
    const cpuResult = await time('processor', () => scanLeavesFast(challenge, read, null))
    await time('handing', () => copyToGpuAndBack(device, read))
    const gpuResult = await time('card', () => scanOnGpu(challenge, read, null))
    timings.same &&= gpuResult.best?.index === cpuResult.best?.index
  }
  handle.close()
  return timings
}

measure().then(
  timings => postMessage(timings),
  (error: unknown) => postMessage(String(error))
)
