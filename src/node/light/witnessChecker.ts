/**
 * What a light node needs to re-execute a block on its witness. The node receives it as an option, so
 * that a bundle whose node checks no blocks can leave out their execution.
 */
import { openBlockWitness, reexecuteBlock } from '#core/proofs/blockWitness'
import { unpackWitness } from '#core/state/packedWitness'

export const WITNESS_CHECKER = { unpack: unpackWitness, open: openBlockWitness, reexecute: reexecuteBlock }

export type WitnessChecker = typeof WITNESS_CHECKER
