/** Opens the link of a scene about mining, for the claims of `checkScene`. */
import { expect } from 'vitest'
import { confirmations } from '#shared/lab/longestChain'
import { parseChainLink } from '#shared/lab/longestChainLink'
import { parseRoute } from '#app/session/navigation/routes'
import { powerShares } from '#app/lab/longestChain/chainStats'
import { repeatAttack } from '../scenes/repeatAttack.ts'
import { api } from './checkScene.ts'

/** Returns ways to ask about a trace at the end of a step. */
export const factsOf =
  (trace, more = {}) =>
  ({ to: at }) => {
    const { blocks, names } = trace
    const tipOf = (node, time = at) => trace.tips.findLast(each => each.node === node && each.at <= time)?.tip ?? 0
    return {
      ...trace,
      ...more,
      at,
      tipOf,
      mined: blocks.filter(({ id, minedAt }) => id > 0 && minedAt <= at),
      nodes: text => names.flatMap((name, node) => (text.includes(name) ? node : [])),
      chainOf: (node, time) => blocks.filter(({ id }) => id > 0 && confirmations(blocks, tipOf(node, time), id) > 0)
    }
  }

export async function chainRun({ href, steps }) {
  const { script } = parseChainLink(parseRoute(href).query)
  return factsOf((await api.runLongestChain(script, steps.at(-1).to)).value)
}

export const attackRun =
  (kind, parse) =>
  async ({ href }) => {
    const { seed, run, step: _, ...settings } = parse(parseRoute(href).query).settings
    const attack = { kind, ...settings }
    const { trace, events } = (await api.traceAttack(attack, seed, run)).value
    return factsOf(trace, { events, attack })
  }

const sum = numbers => numbers.reduce((total, each) => total + each, 0)
export const powerOf = ({ script }, nodes) => Math.round(100 * sum(nodes.map(node => powerShares(script)[node])))
export const by = (blocks, ...miners) => blocks.filter(({ miner }) => miners.includes(miner))

export async function measured(attack) {
  const tallies = await repeatAttack(api, attack)
  return [sum(tallies.map(({ hits }) => hits)), sum(tallies.map(({ total }) => total))]
}

export async function expectShare(attack, blocks, percent) {
  const [hits, total] = await measured(attack)
  expect([total, Math.round((100 * hits) / total)]).toEqual([+blocks.replace(',', ''), +percent])
}
