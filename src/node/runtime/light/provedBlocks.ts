/** Finds a final block for a light node's screen. A peer supplies it, and the state proves its hash. */
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { BlockDetail } from '#shared/views/chain'
import { genesisHeader } from '#core/chain/blockTree'
import { genesisState } from '#core/chain/genesis'
import { toHex } from '#core/encoding/bytes'
import { parsePastedBlock } from '#core/encoding/pastedText'
import { GenerationMap } from '#core/generationMap'
import { ok } from '#core/result'
import type { Result } from '#core/result'
import type { Block } from '#core/schema'
import { StateIndex } from '#core/state/worldState'
import { toBlockId } from '../../queries/blockId.ts'
import { ambiguousBlockId, badBlockId, unknownBlock } from '../../queries/findBlock.ts'
import { agentsNamedIn } from '../../storage/blockSubjects.ts'
import { lightBlockDetail } from '../../views/lightBlockDetail.ts'
import type { ProvedAgents } from './provedAgents.ts'
import type { ProvedSource } from './provedSource.ts'
import { SharedAnswers } from './sharedAnswers.ts'

/** The number of blocks in memory. The screen asks for its block again at every new head. */
const CACHED_BLOCKS = 8
/** The number of hashes whose height is remembered, so that the links between visited blocks work. */
const KNOWN_HASHES = 512
/** The number of a block's transactions whose agents' names are fetched. It is what the screen shows at first. */
const NAMED_TRANSACTIONS = 50

const UNKNOWN_HASH: ApiFailure = {
  ok: false,
  code: 'unknown-block',
  message: 'A light node knows the hashes of only the newest final blocks. To find any other block, use its height.'
}

const notKept = (height: number): ApiFailure => ({
  ok: false,
  code: 'not-kept',
  message: `Block ${height} is final, but a light node stores no blocks, and no peer has supplied it. Only a node that has archived the room since that block has it. The room’s server does so by default.`
})

export class ProvedBlocks {
  readonly source: ProvedSource
  readonly agents: ProvedAgents
  readonly #details = new SharedAnswers<BlockDetail>(CACHED_BLOCKS)
  readonly #heights = new GenerationMap<string, number>(KNOWN_HASHES)

  constructor(source: ProvedSource, agents: ProvedAgents) {
    this.source = source
    this.agents = agents
  }

  async block(heightOrHash: number | string): Promise<ApiResult<BlockDetail>> {
    const found = this.#heightOf(heightOrHash)
    if (!found.ok) return found
    const height = found.value
    const detail = await this.#details.get(String(height), () => this.#load(height))
    if (detail.ok) return detail
    if (detail.code === 'not-yet') return unknownBlock(height)
    return detail.code === 'not-kept' ? notKept(height) : this.source.explain(detail)
  }

  #heightOf(heightOrHash: number | string): ApiResult<number> {
    const id = toBlockId(heightOrHash)
    if (typeof id === 'number') return { ok: true, value: id }
    const prefix = id ?? parsePastedBlock(String(heightOrHash))
    if (typeof prefix !== 'string') return badBlockId
    const visited = this.#heights.get(prefix)
    if (visited !== undefined) return { ok: true, value: visited }
    const { trust, recent } = this.source.core
    const blocks = [...trust.headerChain.blocks, ...recent.shownBlocks(trust.headerChain.blocks)]
    const verified = blocks.map(({ hash, header }) => ({ hash: toHex(hash), height: header.height }))
    const matches = [...verified, ...recent.activities].filter(({ hash }) => hash.startsWith(prefix))
    const heights = new Set(matches.map(({ height }) => height))
    if (heights.size > 1) return ambiguousBlockId(heights.size)
    return matches[0] === undefined ? UNKNOWN_HASH : { ok: true, value: matches[0].height }
  }

  async #load(height: number): Promise<Result<BlockDetail>> {
    const block = height === 0 ? ok(this.#genesisBlock()) : await this.source.block(height)
    if (!block.ok) return block
    if (height > 0) await this.#loadNames(block.value)
    const detail = lightBlockDetail(this.source.core, block.value, key => this.agents.nameOf(key))
    this.#heights.set(detail.hash, height)
    if (height > 0) this.#heights.set(detail.parent, height - 1)
    return ok(detail)
  }

  async #loadNames({ header, transactions }: Block): Promise<void> {
    const shown = transactions.slice(0, NAMED_TRANSACTIONS)
    await this.agents.loadNames([header.proposer, ...shown.map(({ sender }) => sender)])
    // These are asked for apart, because one that is not registered fails its whole request.
    await this.agents.loadNames(shown.flatMap(agentsNamedIn))
  }

  #genesisBlock(): Block {
    const { genesis } = this.source.core
    const header = genesisHeader(genesis.time, genesisState(genesis, new StateIndex()))
    return { header, signature: new Uint8Array(64), transactions: [] }
  }
}
