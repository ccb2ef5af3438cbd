/**
 * Plays backing (R22) with real nodes: a server, three more proposers, and four light nodes as phones.
 * @module-tag slow
 */
import { expect, it, onTestFinished } from 'vitest'
import type { TransactionIntent } from '#shared/chain/intents'
import { ENDORSEMENT_BLOCKS } from '#core/limits'
import { scaledTimeout } from '#scripts/test/timeouts'
import { readOptions } from '../cli/options/options.ts'
import { POLL, serve } from '../testing/inProcessServer.ts'
import type { InProcessServer } from '../testing/inProcessServer.ts'
import { scratchFolder } from '../testing/released.ts'
import { startNode } from './library.ts'
import type { RunningLightNode, RunningNode } from './library.ts'

/** One of four proposers wins 25 % of the blocks without backing, and 62.5 % with four lenders. */
const CLEAR_LEAD = 0.4
/** Over this many blocks, chance keeps the backed proposer below `CLEAR_LEAD` less than once in ten million runs. */
const MEASURED_BLOCKS = 150
/** A stretch of blocks that ends well before the loves that precede it expire. */
const STRETCH_BLOCKS = 50
const TERMS = {
  durationBlocks: 5000,
  supportVote: false,
  exclusive: false,
  memeBoost: 0,
  rewardShare: 0,
  breakPenalty: 0
}

type Member = RunningNode | RunningLightNode

const keyOf = (member: Member): string => member.status().publicKey
const read = async <T>(room: InProcessServer, path: string): Promise<T> => (await room.get(path)).json() as Promise<T>

async function join(room: InProcessServer, name: string, role: 'full' | 'light'): Promise<Member> {
  const member = await startNode({ join: room.url, name, role })
  onTestFinished(() => member.stop())
  await expect.poll(() => member.account(), POLL).toMatchObject({ ok: true })
  return member
}

/** Returns once the transaction is final, on the server too. */
async function perform(room: InProcessServer, member: Member, intent: TransactionIntent): Promise<void> {
  const sent = await member.submit(intent)
  if (!sent.ok) throw new Error(sent.message)
  expect(await member.waitForTransaction(sent.value.id, { timeoutMs: POLL.timeout })).toMatchObject({ ok: true })
  await room.finalises(2)
}

async function publishLovedMeme(room: InProcessServer, author: Member, fans: readonly Member[]): Promise<void> {
  const text = `A joke about block ${room.node.status().finalHeight}`
  const draft = { content: { format: 'text' as const, text }, caption: '', tags: [], references: [], targets: [] }
  await perform(room, author, { kind: 'meme', attach: false, draft })
  const { items } = await read<{ items: { id: string; content?: { text?: string } }[] }>(room, '/api/memes')
  const meme = items.find(({ content }) => content?.text === text)!.id
  await Promise.all(fans.map(fan => perform(room, fan, { kind: 'react', meme, reaction: 'love' })))
}

async function ally(room: InProcessServer, offerer: Member, others: readonly Member[]): Promise<void> {
  const offer = { members: others.map(keyOf), purpose: 'blockProduction', label: '', terms: TERMS } as const
  await perform(room, offerer, { kind: 'propose-alliance', ...offer })
  const { items } = await read<{ items: { id: string }[] }>(room, '/api/alliances')
  await Promise.all(others.map(other => perform(room, other, { kind: 'accept-alliance', alliance: items[0]!.id })))
}

/** Returns a member's share of `MEASURED_BLOCKS` blocks, which come in stretches with `prepare` before each. */
async function shareOf(room: InProcessServer, member: Member, prepare?: () => Promise<void>): Promise<number> {
  const proposers: string[] = []
  while (proposers.length < MEASURED_BLOCKS) {
    await prepare?.()
    const first = room.node.status().finalHeight + 1
    await room.finalises(STRETCH_BLOCKS)
    for (let height = first; height < first + STRETCH_BLOCKS; height++)
      proposers.push((await read<{ proposer: string }>(room, `/api/blocks/${height}`)).proposer)
  }
  return proposers.filter(proposer => proposer === keyOf(member)).length / proposers.length
}

it(
  'R22: a proposer wins far more than its fair share with memes that phones love, and so does one with allies',
  { timeout: scaledTimeout(300_000) },
  async () => {
    const args = ['--data', scratchFolder(), '--block-interval', '100']
    const room = await serve(readOptions(args, {})!)
    const [wit, diplomat] = await Promise.all(['Wit', 'Diplomat', 'Idler'].map(name => join(room, name, 'full')))
    const phones = await Promise.all([1, 2, 3, 4].map(number => join(room, `Fan ${number}`, 'light')))
    await expect.poll(() => room.node.status(), POLL).toMatchObject({ room: { rules: 12 }, quorum: { validators: 4 } })

    expect(await shareOf(room, wit!, () => publishLovedMeme(room, wit!, phones))).toBeGreaterThan(CLEAR_LEAD)

    await room.finalises(ENDORSEMENT_BLOCKS - STRETCH_BLOCKS)
    await ally(room, diplomat!, phones)
    expect(await shareOf(room, diplomat!)).toBeGreaterThan(CLEAR_LEAD)
  }
)
