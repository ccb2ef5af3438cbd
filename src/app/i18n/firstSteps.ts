/** Text for the list of first steps. */
export const stepsText = {
  label: 'Your first steps',
  uninvited: (name: string) => `This room takes members by invitation. Send your public key to ${name}:`,
  registering: 'Registering: the chain has to know this node first. That takes a block or two.',
  registered: 'Registered in block',
  founder: 'You founded this network: you are in its very first block.',
  needsDeposit: 'Votes weigh as much as deposits here: make one on the Node screen.',
  needsSpace: 'Votes weigh as much as registered disk space here.',
  proposed: (height: number) => `Your block for #${height} is on its way. Does it win?`,
  votesFrom: (height: number) => `You vote from #${height} on: who votes is fixed some blocks ahead.`,
  votesLater: 'Your vote comes some blocks after your registration: who votes is fixed ahead.',
  tooFew: (members: number, needed: number, senior: string) =>
    `${members} of ${needed} members are here. From ${needed} on all of them vote${senior === '' ? '' : `; until then ${senior} votes alone`}.`,
  voting: 'You vote on every block now.'
}
