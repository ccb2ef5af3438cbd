/** @module-tag slow */
import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import { PRESETS } from '../../agent/config/presets'
import { parseConfig } from '../../agent/config/toml'
import { createNodeFastVerifier, nodeFastSign } from '../../platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf'
import { PRESET_ROOM, runPresets } from './presetRoom'
import type { PresetStats, PresetRoom } from './presetRoom'

const configs = Object.fromEntries(
  PRESETS.map(name => [
    name,
    parseConfig(readFileSync(new URL(`../../../public/agents/${name}.toml`, import.meta.url), 'utf8')).config!
  ])
)

let room: PresetRoom
const statsOf = (name: (typeof PRESETS)[number]): PresetStats => room.stats.find(stats => stats.name === name)!

describe('the four preset agent configurations compared in one room (docs/PRESETS.md)', () => {
  beforeAll(() => {
    room = runPresets(
      { ...PRESET_ROOM, configs },
      { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }
    )
  })

  it('every preset produces at least 20 final blocks', () => {
    for (const { name, final } of room.stats) expect(final, name).toBeGreaterThanOrEqual(PRESET_ROOM.heights)
  })

  it('the preset statistics that the app displays match the results of this simulation', () => {
    const shown = JSON.parse(
      readFileSync(new URL('../../app/features/agent/presetMetrics.json', import.meta.url), 'utf8')
    ) as unknown
    expect(shown).toEqual({
      finalHeight: room.finalHeight,
      blockIntervalMs: PRESET_ROOM.blockIntervalMs,
      figures: room.stats
    })
  })

  it('presets that wait ten seconds between blocks produce fewer blocks than the preset that waits two seconds', () => {
    for (const slow of ['basic', 'meme', 'social'] as const)
      expect(2 * statsOf(slow).made, slow).toBeLessThan(statsOf('performance').made)
  })

  it('presets with a lower limit on transactions per block use a larger fraction of that limit', () => {
    expect(statsOf('performance').fill).toBeLessThan(statsOf('basic').fill)
    expect(statsOf('basic').fill).toBeLessThan(statsOf('meme').fill)
  })

  it('only presets with memes enabled publish memes, and a preset with a higher quality threshold publishes higher-quality memes', () => {
    expect(statsOf('performance').memes).toBe(0)
    for (const name of ['basic', 'meme', 'social'] as const) expect(statsOf(name).memes, name).toBeGreaterThan(0)
    for (const name of ['basic', 'meme', 'social'] as const)
      expect(statsOf(name).memeQuality, name).toBeGreaterThanOrEqual(configs[name]!.meme.qualityThreshold)
    expect(statsOf('meme').memeQuality).toBeGreaterThan(statsOf('social').memeQuality)
  })

  it('only presets with alliances enabled propose or join alliances', () => {
    for (const name of ['basic', 'performance'] as const)
      expect(statsOf(name), name).toMatchObject({ proposed: 0, alliances: 0 })
    for (const name of ['meme', 'social'] as const) expect(statsOf(name).proposed, name).toBeGreaterThan(0)
    expect(statsOf('meme').alliances + statsOf('social').alliances).toBeGreaterThan(0)
  })

  it('validators approve of the "performance" preset’s blocks least often and it has the least influence, and no two presets have identical scores', () => {
    // The three presets that publish memes get the same approval rate, so they differ only in the
    // fraction of their blocks that become final.
    expect(new Set(room.stats.map(({ liked, acceptance }) => `${liked} ${acceptance}`)).size).toBe(PRESETS.length)
    for (const name of ['basic', 'meme', 'social'] as const) {
      expect(statsOf('performance').liked, name).toBeLessThan(statsOf(name).liked)
      expect(statsOf('performance').influence, name).toBeLessThan(statsOf(name).influence)
    }
  })

  it('the table in docs/PRESETS.md matches the results of this simulation', () => {
    const text = readFileSync(new URL('../../../docs/PRESETS.md', import.meta.url), 'utf8')
    const row = (label: string) => text.split('\n').find(line => line.startsWith(`| ${label}`))
    const cells = (pick: (stats: PresetStats) => number) => `| ${room.stats.map(pick).join(' | ')} |`
    expect(row('blocks made')).toContain(cells(({ made }) => made))
    expect(row('memes on the chain')).toContain(cells(({ memes }) => memes))
    expect(row('mean influence')).toContain(cells(({ influence }) => influence))
  })
})
