/** The words in the drawings that lessons and classes share. */
export const drawingText = {
  faults: { crashed: 'crashed', byzantine: 'Byzantine', slow: 'slow', cutOff: 'cut off' },
  final: 'final',
  fork: 'fork',
  waits: 'waits',
  signed: 'signed',
  bothVerify: ['both', 'verify'],
  timeout: 'timeout',
  block: (name: string | number) => `Block ${name}`,
  votes: (votes: number, needed: number) => `${votes} ${votes === 1 ? 'vote' : 'votes'}, ${needed} needed`,
  proofOfCheating: 'proof of cheating'
}
