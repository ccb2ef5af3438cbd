/**
 * Compresses a witness for the wire, to about a twelfth of its size.
 *
 * Most nodes come from agent records and are either small numbers padded to 32 bytes or all zeros.
 * The packed form omits every byte that the receiver can reconstruct. Unpacking restores the same
 * `StateWitness`, and verification runs on that.
 */
import { equalBytes, toHex } from '../encoding/bytes.ts'
import { MAX_WITNESS_LEAVES } from '../limits.ts'
import { fail, ok } from '../result.ts'
import type { Result } from '../result.ts'
import { zeroNode } from '../encoding/ssz.ts'
import type { PackedWitness, StateWitness } from './witnessSchema.ts'

/**
 * The size of a Merkle node, in bytes. In the packed form, a code byte up to this value gives the
 * number of literal bytes that follow. The node's remaining bytes are zero.
 */
const NODE_BYTES = 32
/**
 * A code from this value upwards encodes a run of `code - ZERO_RUN_CODE + 1` zero nodes. A code
 * between NODE_BYTES and this value encodes the root of an empty subtree of depth `code -
 * NODE_BYTES`.
 */
const ZERO_RUN_CODE = 128
/** The longest run of zero nodes that one code can represent. */
const MAX_ZERO_RUN = 256 - ZERO_RUN_CODE

/** Maps the root of an empty subtree, in hex, to its code. */
const emptyRoots = new Map(
  Array.from(
    { length: ZERO_RUN_CODE - NODE_BYTES - 1 },
    (_, i) => [toHex(zeroNode(i + 1).root), NODE_BYTES + 1 + i] as const
  )
)

/** Returns the length of a node without its trailing zeros. */
function trimmedLength(node: Uint8Array): number {
  let length = node.length
  while (length > 0 && node[length - 1] === 0) length--
  return length
}

function packNodes(nodes: readonly Uint8Array[]): Uint8Array {
  const packed = new Uint8Array(nodes.length * (1 + NODE_BYTES))
  let end = 0
  /**
   * The number of consecutive all-zero nodes that the most recently written code byte represents.
   */
  let zeros = 0
  for (const node of nodes) {
    const length = trimmedLength(node)
    if (length === 0) {
      zeros = (zeros % MAX_ZERO_RUN) + 1
      if (zeros === 1) end++
      packed[end - 1] = ZERO_RUN_CODE + zeros - 1
      continue
    }
    zeros = 0
    const empty = length === NODE_BYTES ? emptyRoots.get(toHex(node)) : undefined
    packed[end++] = empty ?? length
    if (empty !== undefined) continue
    packed.set(node.subarray(0, length), end)
    end += length
  }
  return packed.slice(0, end)
}

/** @returns null if the bytes are not a canonical packing or contain too many nodes */
function unpackNodes(packed: Uint8Array): Uint8Array[] | null {
  const nodes: Uint8Array[] = []
  for (let at = 0; at < packed.length;) {
    const code = packed[at++]!
    const count = code < ZERO_RUN_CODE ? 1 : code - ZERO_RUN_CODE + 1
    if (nodes.length + count > MAX_WITNESS_LEAVES) return null
    if (code >= ZERO_RUN_CODE) for (let i = 0; i < count; i++) nodes.push(new Uint8Array(NODE_BYTES))
    else if (code > NODE_BYTES) nodes.push(zeroNode(code - NODE_BYTES).root)
    else {
      const node = new Uint8Array(NODE_BYTES)
      node.set(packed.subarray(at, at + code))
      nodes.push(node)
      at += code
    }
  }
  // Accept only the canonical encoding. Repacking detects truncated input and explicit trailing
  // zeros.
  return equalBytes(packNodes(nodes), packed) ? nodes : null
}

export function packWitness({ leaves, ...rest }: StateWitness): PackedWitness {
  return { ...rest, nodes: packNodes(leaves) }
}

/** @returns the witness, which is not yet verified, or `malformed-witness` */
export function unpackWitness({ nodes, ...rest }: PackedWitness): Result<StateWitness> {
  const leaves = unpackNodes(nodes)
  return leaves === null
    ? fail('malformed-witness', 'the witness nodes are not packed canonically')
    : ok({ ...rest, leaves })
}
