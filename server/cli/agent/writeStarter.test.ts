import { execFile } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { ORDERINGS, validateDecision } from '#agent/script/decision'
import { personalityOf } from '#core/opinions/personalities'
import { folderWith } from '#server/testing/submissions'
import { readShipped } from './shippedAgents.ts'
import { writeStarter } from './writeStarter.ts'

/** @returns what the command prints */
async function writeIn(folder: string, name: string): Promise<string> {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  onTestFinished(() => log.mockRestore())
  log.mockClear()
  await writeStarter(join(folder, name))
  return log.mock.calls.join('\n')
}

/** @returns the errors in the folder's own files */
async function compile(folder: string, ...args: string[]): Promise<string[]> {
  const tsc = resolve('node_modules/@typescript/native/bin/tsc')
  const command = [tsc, '--noEmit', '--strict', '--target', 'esnext', ...args]
  const { stdout } = await promisify(execFile)(process.execPath, command, { cwd: folder }).catch(
    (error: unknown) => error as { stdout: string }
  )
  return stdout.split('\n').filter(line => /^(?:[\w.-]+\(|error)/.test(line))
}

describe('quorumble try --new', () => {
  it('writes the types once for a folder', async () => {
    const folder = folderWith({})
    expect(await writeIn(folder, 'one')).toMatch(/one\.js, and .*agent-types\.d\.ts with the types/)
    expect(await writeIn(folder, 'two.js')).not.toContain('agent-types')
  })

  it('keeps other types, and says so', async () => {
    const folder = folderWith({ 'agent-types.d.ts': 'mine' })
    expect(await writeIn(folder, 'one.js')).toMatch(/agent-types\.d\.ts differs .* was kept/)
    expect(readFileSync(join(folder, 'agent-types.d.ts'), 'utf8')).toBe('mine')
  })

  it('writes nothing if the script exists', async () => {
    const folder = folderWith({ 'one.js': 'mine' })
    await expect(writeIn(folder, 'one.js')).rejects.toThrow('exists already')
    expect(existsSync(join(folder, 'agent-types.d.ts'))).toBe(false)
  })
})

describe('the starter’s types', { tags: 'slow' }, () => {
  it.each(['nodenext', 'preserve'])('show a misspelt field and nothing else, with the module %s', async module => {
    const folder = folderWith({})
    await writeIn(folder, 'good.js')
    const starter = readShipped('starter.js')
    writeFileSync(join(folder, 'reads.js'), starter.replace('fan.love', 'fan.loves'))
    writeFileSync(join(folder, 'returns.js'), starter.replace('meme: { square }', 'meme: { place: square }'))
    expect(await compile(folder, '--checkJs', '--module', module, 'good.js', 'reads.js', 'returns.js')).toEqual([
      expect.stringMatching(/^reads\.js.*'loves' does not exist on type 'Listener'/),
      expect.stringMatching(/^returns\.js.*'place' does not exist in type 'Meme'/)
    ])
  })

  it('describe the real view, and the decisions that are really accepted', async () => {
    const personality = personalityOf('neutral')
    const validate = (decision: object) => validateDecision(JSON.stringify(decision), { personality, spendLeft: 1 })
    const union = (names: readonly string[]) => names.map(name => `'${name}'`).join(' | ')
    /** The refusal of an unknown field lists the known ones. */
    const fieldsOf = (decision: object) => union(/Its fields are (.*)/.exec(validate(decision).detail)[1].split(', '))
    const source = (path: string) => JSON.stringify(resolve('src/agent', path))

    const key = 'a'.repeat(64)
    const meme = { square: [1, 2], caption: 'c', text: 't', scene: 'clock', sticker: 'hat', tags: ['a'] }
    const social = {
      meme: { ...meme, references: [key], targets: [key] },
      offer: key,
      answers: [{ alliance: key, accept: true }],
      words: [{ to: key, what: 'oppose' }],
      reactions: [{ meme: key, reaction: 'like' }],
      judge: [{ conflict: key, choice: 'void' }]
    }
    const block = { produce: true, maxTransactions: 1, order: 'own', weights: personality.weights, holdBack: [key] }
    const complete = { ...block, social, memory: [1], note: 'n', transfers: [{ to: key, amount: 1 }] }
    expect(validate(complete)).toMatchObject({ ok: true })

    const checks = `
      import type { Decision, Meme, Moves, Scene, Sticker, View } from './agent-types.js'
      import type { ScriptView } from ${source('script/view.ts')}
      import type { SocialDecision } from ${source('script/decision.ts')}
      import type { SceneName, StickerName } from ${source('pictures/scenes.ts')}
      type Same<A, B> = [A, B] extends [B, A] ? true : false
      type Lists = 'answers' | 'words' | 'reactions' | 'judge'
      type DeclaredLists = { [List in Lists]: NonNullable<Moves[List]> }
      type RealLists = { [List in Lists]: NonNullable<SocialDecision[List]> }
      true satisfies Same<View, ScriptView>
      true satisfies Same<keyof Decision, ${fieldsOf({ unknown: 1 })}>
      true satisfies Same<keyof Moves, ${fieldsOf({ social: { unknown: 1 } })}>
      true satisfies Same<keyof Meme, ${fieldsOf({ social: { meme: { unknown: 1 } } })}>
      true satisfies Same<DeclaredLists, RealLists>
      true satisfies Same<NonNullable<Decision['order']>, ${union(ORDERINGS)}>
      true satisfies Same<[Scene, Sticker], [SceneName, StickerName]>
      export const complete: Required<Decision> = ${JSON.stringify(complete)}
      // @ts-expect-error The comparison notices a missing field, so the real types were found.
      true satisfies Same<Omit<View, 'peers'>, ScriptView>`
    const folder = folderWith({ 'checks.mts': checks, 'agent-types.d.ts': readShipped('agent-types.d.ts') })
    expect(await compile(folder, '--module', 'nodenext', '--allowImportingTsExtensions', 'checks.mts')).toEqual([])
  })
})
