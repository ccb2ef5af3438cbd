/** @module-tag slow */
import { expect } from 'vitest'
import { checkScene } from '../testing/checkScene'
import { by, chainRun, expectShare, powerOf } from '../testing/miningRuns'

const keysOf = run => [...run.names.keys()].slice(4)
const isByPower = run => powerOf(run, keysOf(run)) === powerOf(run, [0])

checkScene(
  'sybil',
  [
    [/Quartz has created (\d+) keys/, (run, keys) => expect(keysOf(run)).toHaveLength(+keys)],
    [/^One of the keys wins a block/, run => expect(keysOf(run).slice(1)).toContain(run.mined.at(-1).miner)],
    [
      /^(?:Chances now follow|Each of the (\d+) keys).* gets (\d+) of the first (\d+) blocks/,
      (run, keys, own, all) => {
        if (keys === undefined) expect(isByPower(run)).toBe(true)
        else expect(run.script.power).toEqual(Array(+keys).fill(1))
        const chain = run.chainOf(run.mined.at(-1).miner)
        expect([by(chain, ...keysOf(run)).length, chain.length]).toEqual([+own, +all])
      }
    ],
    [
      /^Over ([\d,]+) blocks one person gets (\d+)\s%, because the lottery counts (keys|computers)/,
      async (run, blocks, percent, counted) => {
        expect(isByPower(run)).toBe(counted === 'computers')
        const chances = isByPower(run) ? 'hashPower' : 'identity'
        await expectShare({ kind: 'sybil', identities: keysOf(run).length, chances }, 30, blocks, percent)
      }
    ]
  ],
  chainRun
)
