/** Text for the invite dialog. */
export const inviteText = {
  title: 'Invite',
  intro: 'Anyone who opens this link can join your room with one tap.',
  qr: 'QR code of the room link',
  copyName: 'room link',
  noRelay: 'This room has no relay server, so the link works only in other tabs of this browser.',
  testnet:
    'This testnet runs in this browser, so other devices cannot join. Open the link in another tab to add a node.',
  local: 'This link works only on this computer, so a phone cannot open it.',
  localHow:
    'To invite other devices, start the server with --host 0.0.0.0, open the address that it prints and create the invitation there.',
  typed: 'Or type this address on a laptop:'
}
