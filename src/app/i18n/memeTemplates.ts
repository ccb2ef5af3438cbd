/** The name of each meme template, and a description of its picture for screen readers. */
export const templateText = {
  midnight: { name: 'Clock at midnight', scene: 'a big clock over a sleeping town, both hands on twelve' },
  fork: { name: 'Two doors', scene: 'a node stands in front of two doors of different colours' },
  byzantine: { name: 'Byzantine node', scene: 'one sly node tells two listeners two different things' },
  quorum: { name: 'Quorum table', scene: 'a round table with seven chairs, and two of them are empty' },
  plot: { name: 'Plot of land', scene: 'a ploughed field with a fence and an empty sign' },
  finish: { name: 'Finish line', scene: 'three nodes run under a chequered banner, one is ahead by a nose' },
  stale: { name: 'Stale block', scene: 'a lonely block drifts out to sea, away from an island with a chain of blocks' },
  asleep: { name: 'Sleeping tab', scene: 'a node sleeps in a browser window that serves as its bed' },
  queue: { name: 'The line', scene: 'four nodes stand in line before a counter, the first in a beam of light' },
  bridge: {
    name: 'Broken bridge',
    scene: 'a bridge has broken in the middle, nodes stand on either side and look across'
  }
}
