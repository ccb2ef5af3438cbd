/** Text for light and full node roles. */
export const roleText = {
  light: 'Light node',
  watching: 'Light node: verifies blocks but does not vote',
  full: 'Full node',
  lightText:
    'A light node (or light client) stores no blocks. It uses the validators’ signatures to verify the newest final block and every value that it shows. Verifying uses a few kilobytes of data a minute. A light node can send memes, alliance offers and transfers, but it cannot propose blocks, vote or run an agent program.',
  takePart:
    'Memes, alliances and transfers all work on a light node. To propose blocks and vote, this device must download and check every block and vote, which uses tens of megabytes of data an hour. You can switch back at any time.',
  fullText: 'A full node stores the chain, executes every block, and can propose blocks and vote.',
  become: 'Become a full node',
  takePartNow: 'Vote, too',
  becomeLight: 'Become a light node',
  verified: (height: number) => `Verified up to final block #${height}.`,
  waiting: 'Looking for the newest final block…'
}
