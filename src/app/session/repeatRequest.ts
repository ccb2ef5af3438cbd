/** Sends a request again if it, or its reply, is lost. */

/** A command that arrived much later would surprise the teacher, so the attempts end soon. */
const MAX_ATTEMPTS = 3
const PAUSE_MS = 1000

/** Returns an id by which the host recognises a request that it has already carried out. */
export const newRequestId = (): string => crypto.getRandomValues(new Uint32Array(2)).join('-')

/** @returns the first reply that is not lost, or else the last */
export async function repeatWhileLost<Reply>(
  send: () => Promise<Reply>,
  isLost: (reply: Reply) => boolean
): Promise<Reply> {
  for (let attempt = 1; ; attempt++) {
    const reply = await send()
    if (!isLost(reply) || attempt === MAX_ATTEMPTS) return reply
    await new Promise(resolve => setTimeout(resolve, PAUSE_MS))
  }
}
