/**
 * Selects SHA-256 in WebAssembly as the hash function of all SSZ Merkle trees, because it is four
 * times as fast as the library's default. This must run before the SSZ library loads.
 */
import { hasher } from '@chainsafe/persistent-merkle-tree/hasher/as-sha256'
import { setHasher } from '@chainsafe/persistent-merkle-tree'

setHasher(hasher)
