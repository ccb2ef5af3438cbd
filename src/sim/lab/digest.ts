/**
 * Summarises a run as four words, which two users can read aloud to check that they have the same
 * run.
 */

/** 256 words that sound distinct, one per byte value. */
const WORD_LIST = (
  'acorn amber anchor apple arrow aspen badge bagel bamboo banjo barn basil beach beacon bean bear beaver bell bench berry bird biscuit ' +
  'blue boat bonnet book boot bottle bowl branch brass bread breeze brick bridge broom brush bucket bugle button cabin cactus camel camera ' +
  'candle canoe canyon cap carrot castle cedar cello chair chalk cherry chess chime cider circle citrus clay cliff cloak cloud clover coast ' +
  'cobalt cocoa comet compass coral cork cotton crane crater cricket crown crystal cup curtain daisy dawn delta desert diamond dill dolphin donkey ' +
  'door dove dragon drum dune eagle easel echo elm ember engine fable falcon feather fern ferry fiddle field fig finch flag flame ' +
  'flint flute forest fossil fountain fox garden garlic gate ginger glacier globe glove goat gold goose grape grass gravel green guitar hammer ' +
  'harbour harp hazel hedge helmet heron hill honey hood horn iceberg igloo indigo ink iris island ivory ivy jacket jade jasmine jelly ' +
  'jewel juniper kayak kettle kite kiwi koala lagoon lamp lantern lark lava lemon letter lilac lily lime linen lion lizard lobster lotus ' +
  'magnet mango maple marble meadow melon mint mirror moon moss moth mountain mouse nectar needle nest nutmeg oak oasis ocean olive onion ' +
  'opal orange orbit orchid otter oven owl paddle palm panda paper parrot path peach pear pebble pepper piano pigeon pillow pine planet ' +
  'plum pocket pond poppy potato prism pumpkin puzzle quartz quill rabbit radio rain raven reed ribbon river robin rocket rose ruby saddle ' +
  'saffron sail salt sand scarf shell silver slate snow sofa spoon spruce star stone'
).split(' ')

/** @param logHash The hash of the run's event log, as 16 hex digits. */
export function digestOf(logHash: string): string {
  const bytes = [0, 2, 4, 6].map(
    at => Number.parseInt(logHash.slice(at, at + 2), 16) ^ Number.parseInt(logHash.slice(at + 8, at + 10), 16)
  )
  return bytes.map(byte => WORD_LIST[byte]).join(' ')
}
