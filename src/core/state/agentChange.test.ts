import { expect, it } from 'vitest'
import { AgentRecord } from '../schema.ts'
import { applyAgentChange, MAX_CACHED_CHANGES } from './agentChange.ts'

it('shares the result of a repeated change, but does not retain it for ever', () => {
  const founder = AgentRecord.defaultValue()
  const first = applyAgentChange(founder, { nonce: 1 })
  expect(applyAgentChange(founder, { nonce: 1 })).toBe(first)
  for (let i = 0; i < MAX_CACHED_CHANGES; i++) applyAgentChange(first.record, { nonce: i })
  expect(applyAgentChange(founder, { nonce: 1 })).not.toBe(first)
})
