/** The ways in which a class's submissions can be arranged. */
export const LAYOUT_NAMES = [
  'moodle',
  'canvas',
  'blackboard',
  'brightspace',
  'gradescope',
  'students',
  'sections',
  'repositories',
  'single'
]
