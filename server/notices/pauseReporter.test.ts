import { expect, it } from 'vitest'
import { fakeStatus } from '../testing/fakeNode.ts'
import { PauseReporter } from './pauseReporter.ts'

const AUTHORITY = { publicKey: 'bb', name: 'Lighthouse', mine: true }
const running = { ...fakeStatus, room: { ...fakeStatus.room, authority: AUTHORITY, leakAfter: null } }
const pausedBy = (cause, changes = {}, room = {}) => ({
  ...running,
  paused: { cause, missing: [{ name: 'Ada' }, { name: 'Zoë' }] },
  room: { ...running.room, ...room },
  ...changes
})
const firstReport = (status, hasJoined = false) => new PauseReporter({ hasJoined }).update(status).join('\n')

it('reports a pause once, and its end once', () => {
  const reporter = new PauseReporter({ hasJoined: false })
  expect(reporter.update(running)).toEqual([])
  expect(reporter.update(pausedBy('quorum'))[0]).toBe(
    'The room is paused at final block 10. Missing validators: Ada, Zoë.'
  )
  expect(reporter.update(pausedBy('quorum'))).toEqual([])
  expect(reporter.update(running)).toEqual([])
  expect(reporter.update({ ...running, finalHeight: 11 })).toEqual(['The room has resumed: block 11 is final.'])
  expect(reporter.update({ ...running, finalHeight: 12 })).toEqual([])
})

it.each([
  ['a room without an anchor', pausedBy('quorum'), /same browser.*two thirds of the votes are present\./s],
  ['a room that was handed over', pausedBy('quorum', { anchor: 'handed-over' }), /same browser.*its seat back/s],
  ['a restored anchor', pausedBy('restored', { anchor: 'seated' }), /folder in which the room last ran[^\n]*\n {2}Or/],
  ['a restored authority', pausedBy('restored'), /folder in which the room last ran.*continue without this server/s]
])('gives the lossless remedy first for %s, and says what the others lose', (_, status, lossless) => {
  const report = firstReport(status)
  expect(report).toMatch(/^.*\n {2}To lose nothing/)
  expect(report).toMatch(lossless)
  expect(report).toMatch(/\n.*--re-anchor.*are lost.*\n.*--new-network.*stay in the old one.*$/)
})

it.each([
  ['its own seat', pausedBy('quorum', { anchor: 'seated' })],
  ['the seat of another server', pausedBy('anchor', { anchor: 'awaited' }, { authority: { mine: false } })]
])('advises nothing but patience for a room whose anchor has %s', (_, status) => {
  expect(firstReport(status)).toMatch(/^[^\n]*resumes by itself[^\n]*$/)
  expect(firstReport(status)).not.toContain('--')
})

it('offers only the remedies that this server has', () => {
  const flags = (...args) => firstReport(...args).match(/--re-anchor|--new-network/g) ?? []
  const leaking = pausedBy('quorum', {}, { authority: null, leakAfter: 24 })
  expect(flags(leaking)).toEqual(['--new-network'])
  expect(firstReport(leaking)).toContain('more than half of the votes')
  const foreign = pausedBy('quorum', {}, { authority: { mine: false } })
  expect(flags(foreign)).toEqual(['--new-network'])
  expect(flags(foreign, true)).toEqual([])
  expect(firstReport(foreign, true)).toContain('same browser')
})

it('gives new advice if a server finds out during a pause that its data is a backup', () => {
  const reporter = new PauseReporter({ hasJoined: false })
  reporter.update(pausedBy('quorum', { anchor: 'seated' }))
  expect(reporter.update(pausedBy('restored', { anchor: 'seated' })).join('\n')).toContain('--re-anchor')
})

it('says once that a restored server has caught up with its peers', () => {
  const reporter = new PauseReporter({ hasJoined: false })
  const report = (finalHeight, isCurrent) =>
    reporter.update(pausedBy('restored', { finalHeight, isCurrent })).join('\n')
  expect(report(57, true)).toContain('paused at final block 57')
  expect(report(80, false)).toBe('')
  expect(report(102, true)).toContain('final blocks up to 102')
  expect(report(103, true)).toBe('')
})
