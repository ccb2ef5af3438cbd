/** Text for the screen that a room link opens. */
export const joinText = {
  heading: 'Join a room',
  intro:
    'You have been invited to a room, which is a small blockchain network. If you join, your browser tab becomes one of its nodes.',
  name: 'Your name in this room',
  nameNote: 'The whole room can see this name. A nickname is fine.',
  badName:
    'This name is too long or contains an invisible character, as some combined emoji do. Use up to 32 Latin letters, 16 Greek or Cyrillic letters, or 8 simple emoji.',
  note: 'No account, nothing to install.',
  details: 'Connection details',
  network: 'Network',
  through: 'Relay',
  noRelay: 'no relay: tabs of this browser only',
  join: (name: string) => `Join as ${name}`,
  already: 'You are already in this network.',
  switch: (name: string) => `Leave your current network and join as ${name}`,
  goNow: 'Open the room'
}
