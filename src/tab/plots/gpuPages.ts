/**
 * Generates the pages (groups of leaves) of a proof-of-space plot with WebGPU, about a thousand at
 * a time. One page of each batch is compared with the CPU's result. On any failure (no GPU, a lost
 * device or a mismatch) the caller falls back to the CPU.
 */
import { equalBytes } from '#core/encoding/bytes'
import { leafRange } from '#core/plots/leaves'
import { PAGE_COST, plotPage } from '#core/plots/pages'
import { PAGE_BYTES } from '#core/plots/romix'
import { DOUBLE_ROUNDS, PAGE_WORDS, SALSA_STEPS } from '#core/plots/romixCode'
import { PAGE_LEAVES } from '#core/plots/leafFunctions'
import type { PageGenerator } from '#node/runtime/plots/plotFile'
import { compileGpuProgram } from './gpuProgram.ts'

/** Threads per workgroup. Each thread computes one page of the proof-of-space plot. */
const WORKGROUP_SIZE = 64

/**
 * The algorithm of romixCode.ts, with one page per thread. The tables of all pages are interleaved
 * word by word, so that adjacent threads access adjacent memory.
 */
const SHADER = `
@group(0) @binding(0) var<storage, read_write> pages: array<u32>;
@group(0) @binding(1) var<storage, read_write> table: array<u32>;

fn rotateLeft(value: u32, bits: u32) -> u32 { return (value << bits) | (value >> (32u - bits)); }

fn mix(page: ptr<function, array<u32, ${PAGE_WORDS}>>) {
  var x: array<u32, 16>;
  var mixed: array<u32, ${PAGE_WORDS}>;
  for (var i = 0u; i < 16u; i++) { x[i] = (*page)[48u + i]; }
  for (var chunk = 0u; chunk < 4u; chunk++) {
    for (var i = 0u; i < 16u; i++) { x[i] ^= (*page)[16u * chunk + i]; }
    let before = x;
    for (var round = 0u; round < ${DOUBLE_ROUNDS}u; round++) {
      ${SALSA_STEPS.map(([a, b, c, bits]) => `x[${a}] ^= rotateLeft(x[${b}] + x[${c}], ${bits}u);`).join('\n      ')}
    }
    let place = 16u * (chunk / 2u + 2u * (chunk % 2u));
    for (var i = 0u; i < 16u; i++) { x[i] += before[i]; mixed[place + i] = x[i]; }
  }
  *page = mixed;
}

@compute @workgroup_size(${WORKGROUP_SIZE})
fn main(@builtin(global_invocation_id) thread: vec3<u32>) {
  let count = arrayLength(&pages) / ${PAGE_WORDS}u;
  let number = thread.x;
  if (number >= count) { return; }
  var page: array<u32, ${PAGE_WORDS}>;
  for (var i = 0u; i < ${PAGE_WORDS}u; i++) { page[i] = pages[number * ${PAGE_WORDS}u + i]; }
  for (var row = 0u; row < ${PAGE_COST}u; row++) {
    for (var i = 0u; i < ${PAGE_WORDS}u; i++) { table[(row * ${PAGE_WORDS}u + i) * count + number] = page[i]; }
    mix(&page);
  }
  for (var step = 0u; step < ${PAGE_COST}u; step++) {
    let row = page[48] & ${PAGE_COST - 1}u;
    for (var i = 0u; i < ${PAGE_WORDS}u; i++) { page[i] ^= table[(row * ${PAGE_WORDS}u + i) * count + number]; }
    mix(&page);
  }
  for (var i = 0u; i < ${PAGE_WORDS}u; i++) { pages[number * ${PAGE_WORDS}u + i] = page[i]; }
}`

/** @returns null if no GPU is available to WebGPU */
export async function createGpuPageGenerator(): Promise<PageGenerator | null> {
  const run = await compileGpuProgram(SHADER)
  if (run === null) return null
  const mixPages = async (pages: Uint8Array<ArrayBuffer>): Promise<Uint8Array> =>
    new Uint8Array(
      await run(
        [{ bytes: pages }, { size: pages.length * PAGE_COST }],
        0,
        Math.ceil(pages.length / PAGE_BYTES / WORKGROUP_SIZE)
      )
    )
  return async (owner, seed, first, count) => {
    const pages = await mixPages(
      leafRange(owner, seed, first * PAGE_LEAVES, count * PAGE_LEAVES) as Uint8Array<ArrayBuffer>
    )
    const sampleIndex = Math.floor(Math.random() * count)
    if (
      !equalBytes(
        pages.subarray(sampleIndex * PAGE_BYTES, (sampleIndex + 1) * PAGE_BYTES),
        plotPage(owner, seed, first + sampleIndex)
      )
    )
      throw new Error('The graphics card computed a different plot page from the processor.')
    return pages
  }
}
