import { expect, it } from 'vitest'
import type { NodeReport } from './nodeReports.ts'
import { withTab, type TestnetPlan } from './testnetPlan.ts'
import { rowsOf } from './testnetRows.ts'

const tab = (name: string, identity = `slot of ${name}`) => ({
  member: { name, publicKey: name, peerId: name },
  identity
})
const plan = {
  workers: [],
  tabs: ['Ada', 'Ben', 'Cy'].map(name => tab(name)),
  partition: null
} as unknown as TestnetPlan
const starting = (name: string) =>
  ({ worker: null, phase: 'starting', status: null, identity: `slot of ${name}` }) as NodeReport
const running = (name: string) =>
  ({ ...starting(name), phase: 'running', status: { ...tab(name).member, peers: [] } }) as unknown as NodeReport
const table = (own: NodeReport, ...others: NodeReport[]) =>
  rowsOf(plan, own, others).map(({ member, place, phase }) => `${member?.name} ${place} ${phase}`)

it('keeps the row of a tab in its place while it is closed and reopened', () => {
  const withBen = (row: string) => ['Ada thisTab running', row, 'Cy otherTab running']
  expect(table(running('Ada'), running('Cy'))).toEqual(withBen('Ben closedTab stopped'))
  expect(table(running('Ada'), running('Cy'), starting('Ben'))).toEqual(withBen('Ben otherTab starting'))
  expect(table(running('Ada'), running('Cy'), running('Ben'))).toEqual(withBen('Ben otherTab running'))
})

it('does not list this tab as closed while its node starts', () => {
  expect(table(starting('Ada'))).toEqual(['Ada thisTab starting', 'Ben closedTab stopped', 'Cy closedTab stopped'])
})

it('replaces a remembered node whose stored identity has a new key', () => {
  expect(withTab(plan.tabs, tab('Di', 'slot of Ben')).map(({ member }) => member.name)).toEqual(['Ada', 'Di', 'Cy'])
})
