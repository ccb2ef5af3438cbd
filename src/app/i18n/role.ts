/** Text for light and full node roles. */
export const roleText = {
  heading: 'Light or full',
  light: 'Light node',
  watching: 'Light node: it leaves the votes to others',
  full: 'Full node',
  lightText:
    'Keeps no blocks: it checks the newest final block and every number it shows by signatures. It costs a few kilobytes a minute, takes part in everything else, and does not vote.',
  takePart:
    'Memes, allies and transfers work from here as from any node. To make blocks and vote, too, it has to keep the chain: some megabytes an hour. You can go back at any time.',
  fullText: 'Keeps the chain, executes every block, makes blocks and votes.',
  become: 'Become a full node',
  takePartNow: 'Vote, too',
  becomeLight: 'Become a light node',
  verified: (height: number) => `Verified up to final block #${height}.`,
  waiting: 'Looking for the newest final block…',
  balance: 'Balance'
}
