/**
 * Text for room links that carry a trusted checkpoint. It appears in the invite dialog, on the join
 * screen and on a light node that started from the checkpoint.
 */
import { duration, shortHash } from '../format.ts'

export const checkpointText = {
  share: 'With a checkpoint',
  shareNote:
    'The link also identifies a final block, called a checkpoint. A tab that opens the link trusts that block and verifies only later blocks. That tab runs as a light node, which stores no blocks.',
  shared: (height: number, hash: string) => `The checkpoint is block #${height} (${shortHash(hash, 16)}).`,
  meaning:
    'Anyone who opens the link takes your word that this block is final, and verifies only the blocks after it. Former validators therefore cannot trick that person by signing a fake chain with their old keys. The present validators and the room’s authority still could.',
  until: (blocks: number, ms: number) =>
    `The link works for ${blocks} blocks, about ${duration(ms)}. After that, nodes delete the data needed to start from this checkpoint, and you need a new link.`,
  looking: 'Looking for a checkpoint block that the other nodes also store…',
  heading: 'Checkpoint',
  block: (height: number) => `block #${height}`,
  trusts:
    'Your tab starts from this block as a light node, which stores no blocks. It trusts the sender of the link that the block is final, and verifies all later blocks. To check the link, ask the sender for the first digits of the block’s hash and compare them with yours.',
  damaged:
    'The checkpoint in this link is damaged: it must be a block height and 64 hex digits. Ask for a new link, or join without the checkpoint.',
  without: 'Join without the checkpoint',
  running: 'You are already in this network, so your tab keeps its current chain and ignores the link’s checkpoint.',
  trust: {
    genesis: 'Verification starts at the first block (genesis), whose hash is this network’s ID.',
    link: (height: number, hash: string) =>
      `Verification starts at the link’s checkpoint, block #${height} (${shortHash(hash, 16)}).`,
    waiting: (height: number, hash: string) =>
      `Requesting the link’s checkpoint, block #${height} (${shortHash(hash, 16)}). Your tab accepts no blocks until it arrives.`
  },
  fromGenesis: 'Start from genesis instead'
}
