/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { checkGenesis, createGenesis } from '../chain/genesis.ts'
import { verifyZip215 } from '../crypto/ed25519.ts'
import { signTransaction } from '../crypto/signing.ts'
import { cachedHex } from '../encoding/bytes.ts'
import { encode } from '../encoding/codec.ts'
import { nameToBytes } from '../names.ts'
import { AGENT_ACTIVE, AGENT_LEFT, CheckpointPayload, DepositPayload, UpgradePayload } from '../schema.ts'
import { seatingOf } from '../state/seating.ts'
import { Hall } from '../testing/hall.ts'
import { checkWitness, makeWitness } from '../state/witness.ts'
import { compose, signerAt } from '../testing/network.ts'
import { Room } from '../testing/room.ts'
import { TX_CHECKPOINT, TX_DEPOSIT, TX_UPGRADE } from '../transactions/dispatcher.ts'
import { signLightRegistration } from '../transactions/lightRegistration.ts'
import { committeeTurns } from './committeeTurns.ts'
import { isOnCommittee } from './committee.ts'
import { MEMBERSHIP_INVITED, MEMBERSHIP_STAKE } from './validatorSet.ts'

const range = (from: number, to: number) => Array.from({ length: to - from }, (_, i) => from + i)
const keyOf = number => cachedHex(signerAt(number).publicKey)
const sign = (hall, number, kind, schema, payload) => {
  const signer = signerAt(number)
  const { nonce } = hall.state.agent(signer.publicKey)
  const unsigned = { kind, sender: signer.publicKey, nonce, fee: 0n, payload: encode(schema, payload) }
  return signTransaction(hall.network.networkId, unsigned, signer)
}

/** Mines blocks, and returns the members that took a seat, in order. */
function newcomers(hall, blocks, onBlock = () => {}) {
  return range(0, blocks).flatMap(() => {
    const before = hall.validators
    onBlock(hall.mine())
    return hall.validators.filter(number => !before.includes(number))
  })
}

const [BRONZE, SILVER] = [1_000_000n, 10_000_000n]

/** A room whose authority has a bronze deposit, and whose other members have these deposits. */
function stakeHall(committeeSize, amounts: bigint[]) {
  const founder = { publicKey: signerAt(0).publicKey, name: nameToBytes('Server'), balance: 0n, deposit: BRONZE }
  const hall = new Hall({ committeeSize, membership: MEMBERSHIP_STAKE, registrationGrant: SILVER, agents: [founder] })
  hall.admit(amounts.length).mine(2)
  const deposits = amounts.flatMap((amount, i) =>
    amount === 0n ? [] : sign(hall, i + 1, TX_DEPOSIT, DepositPayload, { amount })
  )
  return hall.mine(20, deposits)
}

const proposersOf = hall =>
  hall.network.rules
    .familyOf(hall.state)
    .ranking(hall.state)
    .map(({ publicKey }) => hall.numberOf(cachedHex(publicKey)))

describe('R20: a bounded committee', () => {
  it('lets everybody vote in a class that fits, without a queue', () => {
    const hall = new Hall().admit(31).mine(30)
    expect(hall.validators.toSorted((a, b) => a - b)).toEqual(range(0, 32))
    expect(seatingOf(hall.state)).toBeNull()
  })

  it('gives each of 300 members one turn before anyone gets a second, with few heartbeats', () => {
    const hall = new Hall().admit(300).mine(14)
    const first = new Set(hall.validators)
    let heartbeats = 0
    const seated = newcomers(hall, 1056, ({ tip, validators }) => {
      heartbeats += Number(tip.transactions.length)
      expect(validators).toHaveLength(32)
      expect(validators).toContain(0)
    })
    expect(seated).toHaveLength(1056 / 4)
    expect(new Set(seated).size).toBe(seated.length)
    expect(seated.filter(number => first.has(number))).toEqual([])
    expect(heartbeats / 1056).toBeLessThan(13)
  })

  it('gives a turn in the next lap to those who arrive during one', () => {
    const hall = new Hall({ committeeSize: 8 })
    const seated = new Set()
    for (let block = 0; block < 30 + 2 * 4 * 60; block++)
      for (const number of hall.admit(block < 30 ? 2 : 0).mine().validators) seated.add(number)
    expect(seated.size).toBe(61)
  })

  it('lets only validators propose', () => {
    const hall = new Hall({ committeeSize: 6 }).admit(40).mine(12)
    expect(new Set(proposersOf(hall))).toEqual(new Set(hall.validators))
  })

  it('ranks only proposers that take part in the rounds, also while seats are empty', () => {
    const open = new Hall({ committeeSize: 8 }).admit(30).mine(12)
    for (const number of range(1, 31)) if (!open.validators.slice(0, 5).includes(number)) open.silent.add(number)
    const stake = stakeHall(
      8,
      range(0, 30).map(i => (i < 3 ? BRONZE : 0n))
    )
    const guests = new Set()
    for (const hall of [open, stake])
      newcomers(hall, 36, ({ state, validators }) => {
        for (const number of proposersOf(hall)) {
          expect(isOnCommittee(state, signerAt(number).publicKey)).toBe(true)
          if (hall === stake && !validators.includes(number)) guests.add(number)
        }
      })
    expect(guests.size, 'members without a deposit that can earn one').toBeGreaterThan(8)
  })

  it('gives equal deposits turns, although the authority has a smaller one', () => {
    const hall = stakeHall(
      4,
      range(0, 24).map(() => SILVER)
    )
    expect(new Set(newcomers(hall, 4 * 56)).size).toBe(24)
  })

  it('R17: lets no proposer fill the seats with its friends by censoring heartbeats', () => {
    const hall = new Hall({ committeeSize: 16, membership: MEMBERSHIP_INVITED }, 64).mine(16)
    const isFriend = number => number % 8 === 7
    for (const number of range(0, 64)) if (!isFriend(number)) hall.silent.add(number)
    newcomers(hall, 200, ({ state, validators }) => {
      expect(3 * validators.filter(isFriend).length).toBeLessThan(validators.length)
      expect(seatingOf(state).members).toBe(64)
    })
  })

  it('keeps an open room rotating past silent members while one agent proposes every block', () => {
    const hall = new Hall({ committeeSize: 6 })
    hall.soleProposer = 0
    hall.admit(40).mine(12)
    for (const number of range(1, 41)) if (number % 2 === 0) hall.silent.add(number)
    hall.mine(80)
    expect(newcomers(hall, 60).length).toBeGreaterThan(10)
  })

  it('lets a light node execute the blocks of a crowded room from their witnesses', () => {
    const hall = new Hall({ committeeSize: 5 }).admit(20)
    for (let height = 1; height <= 28; height++) {
      if (height === 6) for (const number of range(10, 18)) hall.silent.add(number)
      const parent = hall.tip
      const { header, signature, transactions } = hall.mine().tip
      const block = { header, signature, transactions }
      const { value: witness } = makeWitness(hall.network.rules, parent.state, block)
      const checked = checkWitness(hall.network.rules, parent.header.stateRoot, block, witness, verifyZip215)
      expect(checked.value, `height ${height}`).toEqual(header.stateRoot)
    }
  })

  it('draws a new order for every lap', () => {
    const hall = new Hall({ committeeSize: 4 }).admit(30).mine(8)
    const seated = newcomers(hall, 4 * 120)
    const successors = new Set(seated.slice(1).map((number, i) => `${seated[i]}>${number}`))
    expect(successors.size).toBeGreaterThan(90)
    for (const number of range(1, 31)) expect(seated.filter(each => each === number).length).toBeGreaterThanOrEqual(2)
  })

  it('predicts the heights at which a turn starts and ends', () => {
    const hall = new Hall({ committeeSize: 5 }).admit(20).mine(11)
    const turns = [...committeeTurns(hall.state, hall.network.genesis)]
    expect(turns).toHaveLength(21)
    const votes = range(0, 80).map(() => ({ height: hall.mine().tip.height + 1, validators: hall.validators }))
    const checked = turns.filter(([, { stage, height }]) => stage !== 'next-lap' && height !== null)
    expect(checked.length).toBeGreaterThan(15)
    for (const [key, { stage, height }] of checked) {
      const sits = ({ validators }) => validators.includes(hall.numberOf(key))
      expect(stage === 'voting' ? votes.find(vote => !sits(vote)).height - 1 : votes.find(sits).height).toBe(height)
    }
  })

  it('refills the seats of validators that fall silent, and takes them back later', () => {
    const hall = new Hall({ committeeSize: 12 }).admit(24).mine(12)
    const gone = hall.validators.slice(-3)
    for (const number of gone) hall.silent.add(number)
    hall.mine(30)
    expect(hall.validators).toHaveLength(12)
    expect(hall.validators.filter(number => gone.includes(number))).toEqual([])
    expect(seatingOf(hall.state).members).toBe(22)
    hall.silent.clear()
    expect(seatingOf(hall.mine(2).state).members).toBe(25)
  })

  it('seats nobody who does not answer the call, although four in five are silent', () => {
    const hall = new Hall().admit(299).mine(12)
    const seated = new Set(hall.state.sets.flatMap(({ weights }) => [...weights.keys()]))
    for (const number of range(1, 300)) if (!seated.has(keyOf(number)) && number % 5 !== 0) hall.silent.add(number)
    // Members that fell silent just after a heartbeat can still get a seat, and then lose it.
    hall.mine(40)
    const taken = newcomers(hall, 200, ({ validators }) => expect(validators).toHaveLength(32))
    expect(taken.filter(number => hall.silent.has(number))).toEqual([])
    expect(taken.length).toBeGreaterThan(25)
  })

  it('lets everybody vote again once the room fits', () => {
    const hall = new Hall({ committeeSize: 8 }).admit(20).mine(30)
    const leaves = range(7, 21).map(number => {
      hall.silent.add(number)
      return compose.leave(hall.network.networkId, signerAt(number), hall.state.agent(signerAt(number).publicKey).nonce)
    })
    hall.mine(12, leaves)
    expect(seatingOf(hall.state)).toBeNull()
    expect(hall.validators.toSorted((a, b) => a - b)).toEqual(range(0, 7))
  })

  it('never gives the seat of a large deposit to a small one', () => {
    const hall = stakeHall(
      5,
      range(1, 31).map(number => (number > 28 ? SILVER : BRONZE))
    ).mine(40)
    const rotated = newcomers(hall, 40, ({ validators }) =>
      expect(validators).toEqual(expect.arrayContaining([29, 30]))
    )
    expect(rotated.length).toBeGreaterThan(5)
  })

  it('leaves the members without a seat alone in a recovery, and refills the committee', () => {
    const hall = new Hall({ committeeSize: 8 }).admit(30).mine(12)
    const [lost, waiting] = [
      hall.validators[7],
      range(1, 31).find(n => !hall.state.sets.some(s => s.weights.has(keyOf(n))))
    ]
    const checkpoint = numbers => {
      const validators = numbers.map(number => ({ publicKey: signerAt(number).publicKey, weight: 1 }))
      return sign(hall, 0, TX_CHECKPOINT, CheckpointPayload, {
        height: hall.tip.height,
        hash: hall.tip.hashBytes,
        validators
      })
    }
    hall.silent.add(lost)
    expect(hall.mine(1, [checkpoint(range(0, 9))]).tip.transactions.map(({ kind }) => kind)).not.toContain(
      TX_CHECKPOINT
    )
    hall.mine(1, [checkpoint(hall.validators.slice(0, 4))])
    expect(hall.state.agent(signerAt(lost).publicKey).status).toBe(AGENT_LEFT)
    expect(hall.state.agent(signerAt(waiting).publicKey).status).toBe(AGENT_ACTIVE)
    expect(hall.mine(8).validators).toHaveLength(8)
  })

  it('registers a light node as a non-voter in one transaction', () => {
    const hall = new Hall().admit(4).mine(2)
    const [registration] = signLightRegistration(hall.network.networkId, nameToBytes('Phone'), signerAt(99))
    hall.mine(10, [registration])
    expect(hall.state.agent(signerAt(99).publicKey)).toMatchObject({ status: AGENT_LEFT, nonce: 1 })
    expect(hall.validators).toHaveLength(5)
  })
})

describe('the committee size in a genesis', () => {
  const founders = [{ publicKey: signerAt(0).publicKey, name: 'Server' }]
  const genesis = options => createGenesis({ name: 'Hall', time: 0, salt: new Uint8Array(32), founders, ...options })

  it('is 32, except under older rules and with a leak', () => {
    const sizes = [{}, { schemaVersion: 7 }, { leakAfter: 40 }].map(options => genesis(options).committeeSize)
    expect(sizes).toEqual([32, 0, 0])
  })

  it.each([
    [{ committeeSize: 3 }, 'from 4 to 128 seats (got 3)'],
    [{ committeeSize: 129 }, 'from 4 to 128 seats (got 129)'],
    [{ committeeSize: 32, schemaVersion: 7 }, 'needs rules version 8'],
    [{ committeeSize: 32, leakAfter: 40, minCommittee: 1 }, 'a bounded committee or a leak']
  ])('is rejected in %o', (options, reason) => {
    expect(checkGenesis(genesis(options)).detail).toContain(reason)
  })

  it('cannot be added to an older room by an upgrade', () => {
    const room = new Room(1, { schemaVersion: 7, authority: signerAt(0).publicKey })
    expect(room.rejectionCode(room.sign(0, TX_UPGRADE, UpgradePayload, { version: 8 }))).toBe('newer-rules')
  })
})
