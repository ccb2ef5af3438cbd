/** Text that the session produces itself, rather than receiving it from the node. */
export const sessionText = {
  notANode: 'This tab is not a node yet. Press “Take part” first.',
  workerStopped: (message: string) => `The node’s background thread (worker) stopped: ${message.replace(/\.$/, '')}.`,
  reportTitle: 'Quorumble diagnostic report (contains no secret keys)'
}
