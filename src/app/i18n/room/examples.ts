/** Text for the links to the example applications. */
export const exampleText = {
  choose: 'What to open',
  room: 'Room',
  pixels: { name: 'Pixel wall', about: 'Everyone paints one wall. During a split, new pixels wait.' },
  auction: { name: 'Auction', about: 'Everyone bids. When two bids are equal, the chain’s order decides.' },
  dice: { name: 'Dice', about: 'Everyone commits to a secret and then reveals it, so nobody can choose the roll.' },
  qr: (name: string) => `QR code of the link: ${name}`,
  change: 'It is one HTML file, which anyone can download and change.'
}
