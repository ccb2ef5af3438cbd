/** Reads a server's `/metrics` once, and returns a function that gives the value of a metric in it. */
export async function readMetrics(serverUrl: string): Promise<(name: string) => number> {
  // A busy server may close an idle connection just as it is reused.
  const text = await (await fetch(`${serverUrl}/metrics`, { headers: { connection: 'close' } })).text()
  return name => Number(new RegExp(`^${name} (\\S+)$`, 'm').exec(text)![1])
}
