/** Text for the invite dialog. */
export const inviteText = {
  title: 'Invite',
  intro: 'Whoever opens this link joins this very network with one tap.',
  qr: 'QR code of the room link',
  copyName: 'room link',
  noRelay: 'There is no relay here, so the link works in tabs of this browser on this address only.',
  local: 'Only this computer can open this link: a phone that scans it finds nothing.',
  localHow: 'Start the server with --host 0.0.0.0, and open the address that it prints. Then invite from there.',
  typed: 'Or type this on a laptop:'
}
