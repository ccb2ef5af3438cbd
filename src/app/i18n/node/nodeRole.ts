/** Text for light and full node roles. */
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

const kB = (count: number) => `${count.toLocaleString('en')} kB`

export const dataUseText = {
  measuring: 'Measuring how much data this node receives. That takes ten seconds once it has caught up.',
  full: (rate: number) => `This full node receives ${kB(rate)} a minute. Become a light node to compare.`,
  light: (rate: number) => `This light node receives ${kB(rate)} a minute. Become a full node for a while to compare.`,
  compared: (light: number, full: number) =>
    `This light node receives ${kB(light)} a minute. As a full node it received ${kB(full)}${full > light ? `, so it saves ${kB(full - light)} a minute` : ''}.`,
  method: 'This tab counts each message once, before compression and without the network’s overhead.'
}
