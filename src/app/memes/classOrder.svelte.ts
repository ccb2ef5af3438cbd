/**
 * The teacher's moderation settings for the whole class: which memes are hidden, and whether
 * publishing is turned off.
 */
class ClassOrder {
  hidden = $state.raw<readonly string[]>([])
  studioLocked = $state(false)
}

export const classOrder = new ClassOrder()
