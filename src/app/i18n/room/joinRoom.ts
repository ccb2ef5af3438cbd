/** Text for the screen that a room link opens. */
import { isolate } from '#core/text/direction'

const asName = (name: string | null) => (name === null ? '' : ` as ${isolate(name)}`)

export const joinText = {
  heading: 'Join a room',
  intro:
    'You have been invited to a room, which is a small blockchain network. If you join, your browser tab becomes one of its nodes.',
  name: 'Your name in this room',
  nameNote: 'This name is public and permanent. A nickname is fine.',
  note: 'No account, nothing to install.',
  details: 'Connection details',
  network: 'Network',
  through: 'Relay',
  noRelay: 'no relay: tabs of this browser only',
  join: (name: string | null) => `Join${asName(name)}`,
  already: 'You are already in this network.',
  switch: (name: string | null) => `Leave your current network and join${asName(name)}`,
  goNow: 'Open the room'
}
