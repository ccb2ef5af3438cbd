/** Text for light and full node roles. */
import { byteSize } from '../format.ts'

export const roleText = {
  light: 'Light node',
  full: 'Full node',
  lightText:
    'A light node (or light client) downloads no blocks to keep. It checks that the validators signed every value that it shows, but not that they followed the rules. They could show it a false balance, and often the server is the only one. It can send memes, alliance offers and transfers, but it cannot propose blocks, vote or run an agent program.',
  fullText: 'A full node stores the chain, executes every block, and can propose blocks and vote.',
  become: 'Become a full node',
  takePartNow: 'Vote, too',
  becomeLight: 'Become a light node'
}

/** Text for a room whose state is large. */
export const largeRoomText = {
  label: 'Large room',
  notice: (bytes: number) =>
    `This room is large, so you have joined as a light node. You can send memes, alliance offers and transfers. To vote, your node must download about ${byteSize(bytes)}.`,
  vote: 'Become a voting node',
  dismiss: 'Not now',
  download: (bytes: number) => `A full node needs this room’s state, a download of about ${byteSize(bytes)}.`,
  agentDownload: (bytes: number) =>
    `An agent needs a full node. In this room, running one starts a download of about ${byteSize(bytes)}.`,
  /** The label of a button that makes this tab a full node. */
  withDownload: (label: string, bytes: number | null) => (bytes === null ? label : `${label} (${byteSize(bytes)})`)
}

const kB = (count: number) => `${count.toLocaleString('en')} kB`

export const dataUseText = {
  measuring: 'Measuring how much data this node receives. That takes ten seconds once it has caught up.',
  full: (rate: number) => `This full node receives ${kB(rate)} a minute. Become a light node to compare.`,
  light: (rate: number) => `This light node receives ${kB(rate)} a minute. Become a full node for a while to compare.`,
  compared: (light: number, full: number) =>
    `This light node receives ${kB(light)} a minute. As a full node it received ${kB(full)}${full > light ? `, so it saves ${kB(full - light)} a minute` : ''}.`,
  method: 'This tab counts each message once, before compression and without the network’s overhead.'
}
