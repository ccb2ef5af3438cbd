/** The text that `quorumble.help()` returns in the browser console. */
import { SUBMIT_HELP } from '#shared/chain/intents'

export const consoleHelp = `quorumble.status()            the node's status, as GET /api/status; null while this tab is not a node
quorumble.mining()            the next proposer and the outcomes of this node's turns, as GET /api/mining/status
quorumble.space()             this agent's plots; { kind: 'make', bytes: 67108864 } creates one; also { kind: 'pause' },
                              { kind: 'resume' | 'check' | 'remove', plot: '<name>' }
quorumble.block(128)          a block, by height, hash or hash prefix
quorumble.audit(128)          the state changes that the block made, step by step
quorumble.checkBlock(128)     re-execute the block on a witness, without the state; also works on a light node
${SUBMIT_HELP}
quorumble.transaction(id)     whether a transaction is pending, final or dropped, as GET /api/transactions/<id>
quorumble.transactions()      this node's own recent transactions with their outcomes, newest first
quorumble.prove('agent/<public key>')
                              a proof file for a value; also 'head', 'block/<height>', 'transaction/<height or hash>/<index>', 'state/agents/treasury'
quorumble.checkProof(text)    verify a proof file; needs no node or network
quorumble.setRole('light')    store no blocks and verify signatures only; setRole('full') switches back
quorumble.memes()             on-chain memes, newest first; memes(next) returns the following page
quorumble.meme(id)            one meme, by id
quorumble.subscribe(fn)       call fn with every update; returns a function that unsubscribes
quorumble.log()               the most recent lines of the node's log
quorumble.cut(['12D3Koo…'])   drop all traffic to and from these peers; cut([]) heals the partition
quorumble.simulate({ family: 'vision', seed: 1, nodes: 50, virtualSeconds: 60 })
                              run a simulation at full speed; other options: mode, byzantine, faults, blockIntervalMs
quorumble.simulate({ asWritten: 'revote-without-lock' })
                              compare a flawed rule with the sound rule; other options: family, seed
quorumble.exportNode({ withKey: true, passphrase: '…' })
                              export the whole node as bytes; quorumble.importNode(bytes, '…') imports it in any browser
quorumble.exportKey()         export only the key, as text; quorumble.importKey(text) imports it
quorumble.changePassphrase(null, '…')
                              protect the key on this device with a passphrase; ('…', null) removes the passphrase
quorumble.unlock('…')         start the node with a passphrase-protected key
quorumble.prune()             delete the blocks below the newest snapshot
quorumble.restart()           stop the node and start it again
quorumble.join()              start a node in this tab, like the join button`
