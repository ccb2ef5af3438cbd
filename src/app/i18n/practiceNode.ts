/** Text for the dialog of a practice room's node. */
export const practiceText = {
  watchFrom: 'View from this node',
  watchingFrom: 'You are viewing the network from this node.',
  takeOffline: 'Knock it offline',
  takeOnline: 'Bring it back'
}
