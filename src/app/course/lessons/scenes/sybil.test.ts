/** @module-tag slow */
import { expect } from 'vitest'
import { checkEvidence, checkScene } from '../testing/checkScene.ts'
import { by, chainRun, expectShare, powerOf } from '../testing/miningRuns.ts'

const keysOf = run => [...run.names.keys()].slice(4)
const isByPower = run => powerOf(run, keysOf(run)) === powerOf(run, [0])

/** Asserts the attacker's blocks so far, and that they are exactly its mean share. */
function expectTypicalCount(run, own, all) {
  const chain = run.chainOf(run.mined.at(-1).miner)
  expect([by(chain, ...keysOf(run)).length, chain.length]).toEqual([+own, +all])
  expect((100 * own) / all).toBe(powerOf(run, keysOf(run)))
}

checkScene(
  'sybil',
  [
    [/Quartz has created (\d+) keys/, (run, keys) => expect(keysOf(run)).toHaveLength(+keys)],
    [/^One of the keys wins a block/, run => expect(keysOf(run).slice(1)).toContain(run.mined.at(-1).miner)],
    [
      /Quartz’s (\d+) keys must share/,
      (run, keys) => expect([keysOf(run).length, isByPower(run)]).toEqual([+keys, true])
    ],
    [
      /^Each (?:computer|of the (\d+) keys).* gets (\d+) of the first (\d+) blocks/,
      (run, keys, own, all) => {
        if (keys === undefined) expect(isByPower(run)).toBe(true)
        else expect(run.script.power).toEqual(Array(+keys).fill(1))
        expectTypicalCount(run, own, all)
      }
    ],
    [
      /^Over ([\d,]+) blocks one person gets (\d+)\s%, because the lottery counts (keys|computers)/,
      async (run, blocks, percent, counted) => {
        expect(isByPower(run)).toBe(counted === 'computers')
        const chances = isByPower(run) ? 'hashPower' : 'identity'
        await expectShare({ kind: 'sybil', identities: keysOf(run).length, chances }, blocks, percent)
      }
    ],
    [
      /^With a chance per (\w+), Quartz wins (\d+) of (\d+)/,
      (run, counted, own, all) => {
        expect(isByPower(run)).toBe(counted === 'computer')
        expectTypicalCount(run, own, all)
      }
    ]
  ],
  chainRun
)

checkEvidence(
  'sybil',
  [
    [
      /only one key now, but (\d) computers/,
      (run, computers) => expect(run.script.power).toEqual([1, 1, 1, 1, +computers])
    ],
    [/holds (\d) of the (\d)/, (run, own, all) => expect(powerOf(run, keysOf(run))).toBe((100 * own) / all)],
    [/gets (\d+) of the first (\d+) blocks/, expectTypicalCount],
    [
      /^Over (\d+) blocks, half of the computers earn one person (\d+)\s%/,
      (run, blocks, percent) => {
        const chain = run.chainOf(run.mined.at(-1).miner)
        expect([chain.length, Math.round((100 * by(chain, 4).length) / blocks)]).toEqual([+blocks, +percent])
        expect(Math.abs(percent - 50)).toBeLessThanOrEqual(3)
      }
    ]
  ],
  chainRun
)
