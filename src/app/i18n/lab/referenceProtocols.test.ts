import { expect, it } from 'vitest'
import { REFERENCE_PROTOCOLS } from '#shared/workbench/referenceProtocols'
import { referenceText } from './referenceProtocols.ts'

it('has words for exactly the reference protocols and their planted bugs', () => {
  expect(Object.entries(referenceText).map(([id, { bugs }]) => [id, Object.keys(bugs)])).toEqual(
    REFERENCE_PROTOCOLS.map(({ id, bugs }) => [id, bugs.map(bug => bug.id)])
  )
})
