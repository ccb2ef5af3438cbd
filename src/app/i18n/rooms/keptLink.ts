/** Text with which the teacher's screen offers to keep the owner's link in the browser. */

export const keptLinkText = {
  label: 'Owner’s link',
  offer: 'Keep this room in this browser?',
  consequence: 'Anyone who uses this browser could then open this screen, so say no on a shared computer.',
  keep: 'Keep it here',
  decline: 'No, thanks',
  kept: 'This browser keeps the owner’s link, so anyone who uses it can open this screen.',
  forget: 'Forget it under Your rooms',
  notStored: 'This browser’s storage is blocked or full, so it could not keep the link. Save the link elsewhere.',
  dropped:
    'This room’s owner’s link has been replaced, so this browser has forgotten the old one. Ask the server’s operator for the new link.',
  refused:
    'This is not the owner’s link of this room, or it has been replaced. Open the whole link, including everything after the # sign, or ask the server’s operator for a new one.'
}
