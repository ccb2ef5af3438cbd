/** Text for the screen that a room link opens. */
export const joinText = {
  heading: 'Join a room',
  intro: 'Someone invites you into their network. Your tab becomes one of its nodes.',
  name: 'Your name here',
  nameNote: 'Everybody sees it. A nickname will do.',
  badName:
    'This name is too long or holds an invisible character, as emoji do that are put together from several. Up to 32 Latin letters, 16 Greek or Cyrillic ones, or 8 simple emoji fit.',
  note: 'No account, nothing to install.',
  details: 'Where this leads',
  network: 'Network',
  through: 'Through',
  noRelay: 'no relay: tabs of this browser only',
  join: (name: string) => `Join as ${name}`,
  already: 'You are in this network already.',
  switch: (name: string) => `Leave the present network and join as ${name}`,
  goNow: 'See it'
}
