import { expect, it } from 'vitest'
import type { Status } from '#shared/views/status'
import { FakeNetwork } from '../../testing/fakeBackend.ts'
import { describeFinalisedBy } from './describeFinalisedBy.ts'

const { status } = new FakeNetwork(4).slices()
const room = { ...status.room, authority: { publicKey: 'aa', name: 'Host', mine: false } }
const ALONE = { signers: 1, validators: 1, isAuthorityAlone: true }
const describe = (change: Partial<Status>, servers: string[] = []) =>
  describeFinalisedBy({ ...status, room, finalHeight: 7, ...change }, new Set(servers))

it('calls the authority the server only if it is one', () => {
  expect(describe({ finalisedBy: ALONE }, ['aa'])).toBe('The server alone made block #7 final.')
  expect(describe({ finalisedBy: ALONE }, ['bb'])).toBe('The room’s authority alone made block #7 final.')
})

it('tells a light node whom it trusts', () => {
  expect(describe({ role: 'light', finalisedBy: { signers: 3, validators: 4, isAuthorityAlone: false } })).toBe(
    '3 of 4 validators made block #7 final. Your light node trusts them for balances and names.'
  )
})

it('says nothing if the node does not know', () => expect(describe({ finalisedBy: null })).toBeNull())
