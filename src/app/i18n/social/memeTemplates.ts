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
  },
  podium: { name: 'Podium', scene: 'a node stands on top of a podium in a spotlight, and two others look up at it' },
  friends: { name: 'One umbrella', scene: 'two happy nodes share an umbrella in the rain' },
  gift: { name: 'The gift', scene: 'a node presents a big wrapped box to an astonished node' },
  stage: { name: 'Open mic', scene: 'a node stands at a microphone on a stage, between red curtains' },
  party: { name: 'Cake', scene: 'two nodes celebrate beside a cake with candles, under bunting' },
  choice: { name: 'No and yes', scene: 'a node frowns at the upper text and beams at the lower one' },
  chart: { name: 'The chart', scene: 'a node points at a chart whose line shoots upwards' }
}
