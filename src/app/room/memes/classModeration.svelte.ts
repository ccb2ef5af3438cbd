/**
 * The teacher's moderation settings for the whole class: which memes are hidden, and whether
 * publishing is turned off.
 */
class ClassModeration {
  hidden = $state.raw<readonly string[]>([])
  studioLocked = $state(false)
}

export const classModeration = new ClassModeration()
