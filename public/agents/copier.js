/*
 * The copier. It places its meme beside one that was loved in the last
 * turn. By then, the crowd has moved on.
 */
export function decide({ match }) {
  const { listeners, size } = match
  const fan = listeners[Math.floor(Math.random() * listeners.length)]
  const square = fan
    ? fan.love.square.map(value => value + 5 * Math.random() - 2.5)
    : [Math.random() * size, Math.random() * size]
  return { social: { meme: { square } } }
}
