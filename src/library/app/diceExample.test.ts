/** Plays against the rules in public/examples/dice.html as a cheat would. */
import { readFileSync } from 'node:fs'
import { runInThisContext } from 'node:vm'
import { expect, it } from 'vitest'
import { sha256 } from '../sha256.ts'
import { StateMachine } from './stateMachine.ts'

const html = readFileSync(new URL('../../../public/examples/dice.html', import.meta.url), 'utf8')
const source = html.slice(html.indexOf('// ---- The rules'), html.indexOf('// ---- The page'))
const rules = runInThisContext(`sha256 => { ${source}; return { initial, apply, commitmentTo } }`)(sha256)

const commit = (player: string) => ({ kind: 'commit', hash: rules.commitmentTo(sha256(player), player, 1) })
const reveal = (player: string) => ({ kind: 'reveal', secret: sha256(player) })

function closedRound(bensCommitment = commit('Ben')) {
  const machine = new StateMachine(rules, rules.initial)
  const send = (sender: string, action: object, time = 0) =>
    machine.take({ sender, name: sender, time, text: JSON.stringify({ round: 1, ...action }) })
  const opening = [send('Ada', commit('Ada')), send('Ben', bensCommitment), send('Ada', { kind: 'close' })]
  expect(opening).toEqual([null, null, null])
  return { machine, send }
}

it('rolls the same whichever reveal the proposer puts first', () => {
  const rolls = [
    ['Ada', 'Ben'],
    ['Ben', 'Ada']
  ].map(order => {
    const { machine, send } = closedRound()
    for (const player of order) send(player, reveal(player))
    return machine.state.last.die
  })
  expect(String(rolls)).toMatch(/^([1-6]),\1$/)
})

it('refuses a late player, a changed secret and a copied commitment', () => {
  const { send } = closedRound(commit('Ada'))
  expect(send('Cy', commit('Cy'))).toMatch(/closed first/)
  expect(send('Ada', reveal('another'))).toMatch(/not the secret/)
  expect(send('Ben', reveal('Ada'))).toMatch(/not the secret/)
})

it('rolls without a withheld secret only after the deadline, and records whose it was', () => {
  const { machine, send } = closedRound()
  send('Ada', reveal('Ada'))
  expect(send('Ada', { kind: 'finish' }, 19_999)).toMatch(/still have time/)
  expect(send('Ada', { kind: 'finish' }, 20_000)).toBeNull()
  expect(machine.state.last.players[1]).toMatchObject({ name: 'Ben', secret: null })
})
