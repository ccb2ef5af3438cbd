/** Text for the dialog of a node in the front page's simulation. */
export const practiceText = {
  watchFrom: 'View from this node',
  watchingFrom: 'You are viewing the network from this node.',
  takeOffline: 'Knock it offline',
  takeOnline: 'Bring it back'
}
