/** Text for the way back from a screen that a lesson or an explanation links to. */
export const backToLesson = (label: string) => `Back to lesson ${label}`
export const backTo = (tab: string) => `Back to ${tab}`
