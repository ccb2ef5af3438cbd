/** Text for the dialog of a practice room's node. */
export const practiceText = {
  watchFrom: 'Look through its eyes',
  watchingFrom: 'You look through its eyes.',
  takeOffline: 'Knock it offline',
  takeOnline: 'Bring it back'
}
