/** Text for light and full node roles. */
export const roleText = {
  light: 'Light node',
  full: 'Full node',
  lightText:
    'A light node (or light client) stores no blocks. It uses the validators’ signatures to verify the newest final block and every value that it shows. Verifying uses a few kilobytes of data a minute. A light node can send memes, alliance offers and transfers, but it cannot propose blocks, vote or run an agent program. For that, this device must check every block and vote, which uses tens of megabytes of data an hour.',
  fullText: 'A full node stores the chain, executes every block, and can propose blocks and vote.',
  become: 'Become a full node',
  takePartNow: 'Vote, too',
  becomeLight: 'Become a light node'
}
