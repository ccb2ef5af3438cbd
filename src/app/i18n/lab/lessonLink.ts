/** Text for the way back from a screen that a lesson links to. */
export const backToLesson = (label: string) => `Back to lesson ${label}`
