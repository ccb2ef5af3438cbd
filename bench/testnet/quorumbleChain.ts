/** Runs `quorumble testnet` from the built package, as a user who has installed it would. */
import { fileURLToPath } from 'node:url'
import type { TransactionStatus } from '#shared/chain/lookups'
import { createSigner } from '#core/crypto/ed25519'
import { signTransaction, transactionId } from '#core/crypto/signing'
import { fromHex, toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { Transaction } from '#core/schema'
import { transferOf } from '#node/transactions/payloads'
import { nodeFastSign } from '#platform/crypto/nodeFast'
import type { TestnetSummary } from '#server/cli/testnet/testnetOutput'
import { CLIENTS } from './contender.ts'
import type { Chain, Contender } from './contender.ts'
import { requestJson } from './httpClient.ts'

const PROGRAM = fileURLToPath(new URL('../../program/quorumble.mjs', import.meta.url))

/**
 * @param flags options of the command, separated by spaces
 * @param profileFolder where the process writes a CPU profile, if given
 */
export function quorumbleChain(flags: string, profileFolder?: string): Contender {
  const profiling = profileFolder === undefined ? [] : ['--cpu-prof', `--cpu-prof-dir=${profileFolder}`]
  const args = `testnet ${flags} --json --accounts ${CLIENTS}`.split(' ')
  return {
    name: `quorumble testnet ${flags}`,
    command: port => [process.execPath, ...profiling, PROGRAM, ...args, '--port', String(port)],
    isReady: async (port, output) =>
      output.endsWith('\n') && (await requestJson<{ finalHeight: number }>(port, '/healthz')).finalHeight > 0,
    connect: async (port, output) => connect(port, JSON.parse(output) as TestnetSummary)
  }
}

function connect(port: number, { accounts, networkId }: TestnetSummary): Chain {
  const signers = accounts.map(({ secretKey }) => createSigner(fromHex(secretKey)!, nodeFastSign))
  const network = fromHex(networkId)!
  return {
    sign: (client, index) => {
      const nonce = accounts[client]!.nonce + index
      const signer = signers[client]!
      const { transaction: kind, payload } = transferOf(signers[(client + 1) % CLIENTS]!.publicKey, 1n)
      const signed = signTransaction(network, { kind, sender: signer.publicKey, nonce, fee: 0n, payload }, signer)
      return { id: toHex(transactionId(signed)), body: toHex(encode(Transaction, signed)) }
    },
    submit: ({ body }) => requestJson(port, '/api/transactions', body),
    isFinal: async ({ id }) => {
      const found = await requestJson<TransactionStatus>(port, `/api/transactions/${id}`)
      if (found.status === 'dropped') throw new Error(`Transfer ${id} was dropped: ${found.message}`)
      return found.status === 'final'
    }
  }
}
