/** Text for a tab whose server does not answer. */

const KEEPS_TRYING = 'This tab keeps trying, and joins as soon as it is back.'

export const serverWaitText = {
  cause: {
    unavailable: (address, status) =>
      `The server at ${address} is restarting or stopped (HTTP ${status}). ${KEEPS_TRYING}`,
    unreachable: address => `The server at ${address} cannot be reached. ${KEEPS_TRYING}`,
    'not-a-server': (address, status) =>
      `${address} answers (HTTP ${status}), but not as a Quorumble server. The network may want you to sign in first. ${KEEPS_TRYING}`,
    'mixed-content': address =>
      `This page uses https, so your browser blocks its room at http://${address}. Open that address directly, or ask the site’s owner to serve the room over https.`
  } satisfies Record<string, (address: string, status: number | null) => string>,
  refused: `The room cannot be joined now, for the reason at the top of this page. ${KEEPS_TRYING}`,
  refusedAt: (address: string, reason: string) => `${address} cannot be joined. ${reason}`,
  loading: 'Waiting for the server, which is restarting or stopped. Loading continues when it is back.',
  cancel: 'Cancel',
  withoutServer: 'Start a room in this browser only'
}
