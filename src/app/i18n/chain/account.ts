/** Text for the Account screen and the form that sends units. */
import { isolate } from '#core/text/direction'

export const accountText = {
  notYet: 'Take part to get a name and a balance of play money, which you can send to others.',
  units: (amount: string) => `${amount} ${amount === '1' ? 'unit' : 'units'}`,
  namesake: (name: string, tag: string) =>
    `Someone else here has your name, so you appear as ${isolate(name)} (${tag}). Those are the first digits of your key.`,
  noBalance: 'You get a balance once a block has recorded your registration.',
  rewards: 'Units are play money. Blocks pay rewards, so your balance can rise without a transfer.',
  tentative: 'This balance includes blocks that are not final yet, so it may still change.',
  noRewards: 'Units are play money. Blocks pay their rewards to full nodes, and this tab is a light node.',
  saveKey: 'Save your key',
  keyNote: 'The account belongs to a key that this browser may delete.',
  name: {
    change: 'Use another name…',
    title: 'Start again under another name',
    why: 'A key keeps its name permanently, so a new name needs a new key.',
    cost: (name: string) =>
      `You get a new face and a new balance. The units, allies and influence of ${isolate(name)} stay with the old key, which is erased from this browser.`,
    needsInvitation: 'This room is by invitation only, so the new key must be invited too.',
    isFounder: 'This network depends on your present key, so you can start again only in another room.',
    label: 'New name (public and permanent)',
    isInClass: 'This room has a class, so it takes no typed names. To rename yourself there, use “Change my name”.',
    confirm: 'Erase the old key and join again'
  },
  send: {
    heading: 'Send units',
    headingTo: (name: string) => `Send units to ${isolate(name)}`,
    to: 'To',
    nobody: 'Nobody else is here yet.',
    other: 'A public key',
    key: 'Their public key',
    noRecipient: 'Choose who gets the units.',
    badKey: 'A public key has 64 hex digits. The recipient can copy it from their Node screen.',
    amount: 'Amount in units',
    owned: (amount: string) => `(you have ${amount})`,
    forTrust: 'Pay for their trust',
    forTrustNote: 'Ten units earn as much trust as an alliance. A plain transfer earns none.',
    submit: 'Send'
  },
  received: { heading: 'Received', empty: 'Units that others send you appear here.' },
  deposit: {
    title: 'Deposit',
    summary: (amount: string) => `You have deposited ${amount}`,
    note: 'In this room, a deposit of 1,000 units gives you 1 vote, 10,000 units give 10 votes, and 100,000 units give 100 votes. A deposit starts to count 16 blocks after you make it. You lose your deposit if you sign two conflicting blocks or votes at the same height.',
    add: 'Deposit',
    withdraw: 'Withdraw',
    withdrawNote:
      'You can withdraw your deposit after you leave the network and a waiting period has passed. During that period, others can still report misbehaviour by your agent.'
  }
}
