/** Text for the controls at the top of the teacher's screen. */
export const teacherText = {
  enlarge: 'Enlarge the join code',
  shrink: 'Shrink the join code'
}
