/** Text that the session produces itself, rather than receiving it from the node. */
export const sessionText = {
  notANode: 'This tab is not a node yet. Press “Take part” first.',
  keyRunsElsewhere:
    'Another browser, device or program is in this room with your key. This tab has stopped, because a key that signs twice is penalised. To use the key here, close it there and try again.',
  workerStopped: (message: string) => `The node’s background thread (worker) stopped: ${message.replace(/\.$/, '')}.`,
  reportTitle: 'Quorumble diagnostic report (contains no secret keys)'
}
