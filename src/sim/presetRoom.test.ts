/** @module-tag slow */
import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import { PRESETS } from '../agent/config/presets'
import { parseConfig } from '../agent/config/toml'
import { createNodeFast, nodeFastSign } from '../platform/crypto/nodeFast'
import { MODEL_VRF } from './modelVrf'
import { PRESET_ROOM, runPresets } from './presetRoom'
import type { PresetFigures, PresetRoom } from './presetRoom'

const configs = Object.fromEntries(
  PRESETS.map(name => [name, parseConfig(readFileSync(new URL(`../../public/agents/${name}.toml`, import.meta.url), 'utf8')).config!])
)

let room: PresetRoom
const of = (name: (typeof PRESETS)[number]): PresetFigures => room.figures.find(figures => figures.name === name)!

describe('the four presets in one room (docs/PRESETS.md)', () => {
  beforeAll(() => {
    room = runPresets({ ...PRESET_ROOM, configs }, { fastVerify: createNodeFast(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true })
  })

  it('every preset produces at least 20 final blocks', () => {
    for (const { name, final } of room.figures) expect(final, name).toBeGreaterThanOrEqual(PRESET_ROOM.heights)
  })

  it('the statistics shown in the app match this run', () => {
    const shown = JSON.parse(readFileSync(new URL('../app/screens/agent/presetFigures.json', import.meta.url), 'utf8')) as unknown
    expect(shown).toEqual({ finalHeight: room.finalHeight, blockIntervalMs: PRESET_ROOM.blockIntervalMs, figures: room.figures })
  })

  it('presets that wait ten seconds produce fewer blocks than the preset that waits two', () => {
    for (const slow of ['basic', 'meme', 'social'] as const) expect(2 * of(slow).made, slow).toBeLessThan(of('performance').made)
  })

  it('presets with a lower transaction limit produce fuller blocks', () => {
    expect(of('performance').fill).toBeLessThan(of('basic').fill)
    expect(of('basic').fill).toBeLessThan(of('meme').fill)
  })

  it('only presets with memes enabled publish memes, and a higher threshold gives higher quality', () => {
    expect(of('performance').memes).toBe(0)
    for (const name of ['basic', 'meme', 'social'] as const) expect(of(name).memes, name).toBeGreaterThan(0)
    for (const name of ['basic', 'meme', 'social'] as const) expect(of(name).memeQuality, name).toBeGreaterThanOrEqual(configs[name]!.meme.qualityThreshold)
    expect(of('meme').memeQuality).toBeGreaterThan(of('social').memeQuality)
  })

  it('only presets with alliances enabled propose or join alliances', () => {
    for (const name of ['basic', 'performance'] as const) expect(of(name), name).toMatchObject({ proposed: 0, alliances: 0 })
    for (const name of ['meme', 'social'] as const) expect(of(name).proposed, name).toBeGreaterThan(0)
    expect(of('meme').alliances + of('social').alliances).toBeGreaterThan(0)
  })

  it('the presets differ in reputation, and the performance preset has the least approval and influence', () => {
    // The three presets that publish memes get the same approval, so they differ only in the share
    // of their blocks that win.
    expect(new Set(room.figures.map(({ liked, acceptance }) => `${liked} ${acceptance}`)).size).toBe(PRESETS.length)
    for (const name of ['basic', 'meme', 'social'] as const) {
      expect(of('performance').liked, name).toBeLessThan(of(name).liked)
      expect(of('performance').influence, name).toBeLessThan(of(name).influence)
    }
  })

  it('the table in the docs matches this run', () => {
    const text = readFileSync(new URL('../../docs/PRESETS.md', import.meta.url), 'utf8')
    const row = (label: string) => text.split('\n').find(line => line.startsWith(`| ${label}`))
    const cells = (pick: (figures: PresetFigures) => number) => `| ${room.figures.map(pick).join(' | ')} |`
    expect(row('blocks made')).toContain(cells(({ made }) => made))
    expect(row('memes on the chain')).toContain(cells(({ memes }) => memes))
    expect(row('mean influence')).toContain(cells(({ influence }) => influence))
  })
})
