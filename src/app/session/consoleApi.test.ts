import { describe, expect, it } from 'vitest'
import { INTENT_SPECS } from '#node/intents/intents'
import { createConsoleApi } from './consoleApi.ts'
import type { Session } from './session.svelte.ts'

describe('the console API', () => {
  const console = createConsoleApi({} as Session)

  it('exposes the expected commands and lists each one in its help', () => {
    expect(Object.keys(console)).toEqual([
      'status',
      'mining',
      'space',
      'block',
      'audit',
      'checkBlock',
      'submit',
      'transaction',
      'transactions',
      'prove',
      'checkProof',
      'setRole',
      'memes',
      'meme',
      'subscribe',
      'log',
      'cut',
      'simulate',
      'exportNode',
      'importNode',
      'exportKey',
      'importKey',
      'changePassphrase',
      'unlock',
      'prune',
      'restart',
      'join',
      'help'
    ])
    for (const name of Object.keys(console).filter(each => each !== 'help'))
      expect(console.help()).toContain(`quorumble.${name}(`)
  })

  it('lists every transaction kind and its fields in the console help text', () => {
    for (const [kind, { fields }] of Object.entries(INTENT_SPECS)) {
      const documented = new RegExp(`\\{ kind: '${kind}'([^}]*)\\}`).exec(console.help())?.[1] ?? `no ${kind}`
      for (const field of Object.keys(fields).filter(name => name !== 'fee')) expect(documented, kind).toContain(field)
      expect(documented, kind).not.toContain('no ')
    }
  })

  it('freezes the console API object so that other scripts cannot intercept its calls', () => {
    expect(Object.isFrozen(console)).toBe(true)
  })
})
