/** Text for an application on the projector while the room is split. */
export const splitAppText = {
  frameTitle: (title: string, half: string) => `${title}, ${half}`,
  notShown: (count: number) => `${count} not shown`
}
