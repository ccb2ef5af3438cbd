/**
 * A minimal WebGPU wrapper that runs a compute shader on a list of buffers and reads one of them
 * back.
 */
type BufferSpec = { bytes: ArrayBuffer | Uint8Array<ArrayBuffer> } | { size: number }

/**
 * Runs the shader once. `parts` are bound to bind group 0 in the order given.
 * @param outputIndex the index of the buffer to read back
 * @param workgroupCount the number of workgroups to dispatch; the shader defines their size
 */
export type GpuProgram = (
  parts: readonly BufferSpec[],
  outputIndex: number,
  workgroupCount: number
) => Promise<ArrayBuffer>

/** @returns null if no GPU is available to WebGPU */
export async function compileGpuProgram(shaderSource: string): Promise<GpuProgram | null> {
  const adapter = await (navigator as Partial<Pick<Navigator, 'gpu'>>).gpu?.requestAdapter().catch(() => null)
  const device = await adapter?.requestDevice().catch(() => null)
  if (device == null) return null
  const pipeline = await device.createComputePipelineAsync({
    layout: 'auto',
    compute: { module: device.createShaderModule({ code: shaderSource }), entryPoint: 'main' }
  })
  return async (parts, outputIndex, workgroupCount) => {
    const { STORAGE, COPY_DST, COPY_SRC, MAP_READ } = GPUBufferUsage
    const sizes = parts.map(part => ('size' in part ? part.size : part.bytes.byteLength))
    const buffers = sizes.map(size => device.createBuffer({ size, usage: STORAGE | COPY_DST | COPY_SRC }))
    const readback = device.createBuffer({ size: sizes[outputIndex]!, usage: MAP_READ | COPY_DST })
    try {
      for (const [i, part] of parts.entries()) if ('bytes' in part) device.queue.writeBuffer(buffers[i]!, 0, part.bytes)
      const commands = device.createCommandEncoder()
      const pass = commands.beginComputePass()
      pass.setPipeline(pipeline)
      const entries = buffers.map((buffer, binding) => ({ binding, resource: { buffer } }))
      pass.setBindGroup(0, device.createBindGroup({ layout: pipeline.getBindGroupLayout(0), entries }))
      pass.dispatchWorkgroups(workgroupCount)
      pass.end()
      commands.copyBufferToBuffer(buffers[outputIndex]!, 0, readback, 0, sizes[outputIndex])
      device.queue.submit([commands.finish()])
      await readback.mapAsync(GPUMapMode.READ)
      return readback.getMappedRange().slice(0)
    } finally {
      for (const buffer of [...buffers, readback]) buffer.destroy()
    }
  }
}
