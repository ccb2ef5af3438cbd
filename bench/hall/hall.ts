/**
 * Measures one server with default settings and 2 s blocks while real libp2p nodes arrive from one
 * address. The nodes of one process share their signature checks, because two cores could not
 * otherwise stand in for a thousand devices.
 *
 * `QUORUMBLE_HALLS=16:16+300:16+1000` selects halls. Each is a number of seats, followed by the stages
 * through which the room grows, as full nodes and optionally `+` light nodes. Commas separate halls.
 */
import { fileURLToPath } from 'node:url'
import { programFile } from '#scripts/build/testPrograms'
import { median } from '../measure.ts'
import { hasNamespaces, runInNamespace } from '../namespace.ts'
import { formatDuration, formatNumber, formatRatio } from '../report.ts'
import type { Report, Row } from '../report.ts'
import type { HallPlan, Stage, StageResult } from './measureHall.ts'

const DEFAULT_HALLS = '32:30:64,8:8:150:300,32:32+300,16:16+1000'
/** The length of each stage's measurement. */
const SECONDS = 40

function parseHall(text: string): Pick<HallPlan, 'seats' | 'stages'> {
  const [seats, ...parts] = text.split(':')
  const stages = parts.map((part): Stage => {
    const [full, light = 0] = part.split('+').map(Number)
    return { full: full!, light }
  })
  const grows = ({ full, light }: Stage, i: number): boolean =>
    full >= (stages[i - 1]?.full ?? 4) && light >= (stages[i - 1]?.light ?? 0)
  if (!/^\d+(:\d+(\+\d+)?)+$/.test(text) || !stages.every(grows))
    throw new Error(
      `"${text}" in QUORUMBLE_HALLS must be seats and growing stages of four or more nodes, as in 16:16:16+300.`
    )
  return { seats: Number(seats), stages }
}

function spread(times: readonly number[]): string {
  if (times.length === 0) return '–'
  const slow = times.toSorted((a, b) => a - b)[Math.ceil(0.95 * times.length) - 1]!
  return `${formatDuration(median(times))}, ${formatDuration(slow)}`
}

const cpuPerBlock = ({ server, finalityMs }: StageResult): number => server.cpuMs / finalityMs.length

function rowsOf(seats: number, result: StageResult, first: StageResult): Row[] {
  const { full, light, server, elapsedMs, missing } = result
  const blocks = result.finalityMs.length
  const detail = (what: string, absolute: string): Row => ({ what: `  ${what}`, absolute, ratio: '' })
  return [
    {
      what: `${seats} seats, ${full} full and ${light} light nodes`,
      absolute: formatDuration(cpuPerBlock(result)),
      ratio: formatRatio(cpuPerBlock(result) / cpuPerBlock(first))
    },
    detail('time in which the new nodes arrived', formatDuration(result.arrivalMs)),
    detail('time to join: median, 95 %', `${spread(result.joinMs)}${missing > 0 ? `; ${missing} did not join` : ''}`),
    detail(`final blocks in ${formatDuration(elapsedMs)}, smallest committee`, `${blocks}, ${result.minValidators}`),
    detail('time to finality: median, 95 %', spread(result.finalityMs)),
    detail('lag behind the first node: median, 95 %', spread(result.lagMs)),
    detail('server: traffic per block', `${formatNumber(server.bytes / blocks / 1000)} kB`),
    detail('server: memory', `${formatNumber(server.memoryBytes / 1e6)} MB`),
    detail(
      'cores: server, all other nodes',
      `${formatNumber(server.cpuMs / elapsedMs)}, ${formatNumber(result.generatorCpuMs / elapsedMs)}`
    ),
    ...(light > 0 ? [detail('peers per light node', formatNumber(result.peersPerLightNode))] : [])
  ]
}

export async function hall(): Promise<Report> {
  const halls = (process.env['QUORUMBLE_HALLS'] ?? DEFAULT_HALLS).split(',').map(parseHall)
  const rows: Row[] = []
  if (!hasNamespaces()) console.error('The halls are skipped: they need Linux with network namespaces and iproute2.')
  else
    for (const { seats, stages } of halls) {
      console.error(`Measuring ${seats} seats with ${stages.map(({ full, light }) => full + light).join(', ')} nodes …`)
      const plan: HallPlan = { serverProgram: await programFile('server'), seats, stages, seconds: SECONDS }
      const results = await runInNamespace<StageResult>(fileURLToPath(new URL('measureHall.ts', import.meta.url)), plan)
      rows.push(...results.flatMap(result => rowsOf(seats, result, results[0]!)))
      if (results.length < stages.length) rows.push({ what: 'The next stage failed.', absolute: '', ratio: '' })
    }
  return { title: 'The server’s CPU per block in a hall', ratioOf: 'of the hall’s first stage', rows }
}
