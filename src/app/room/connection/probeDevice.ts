/** Tests the features of this browser that a node needs, without contacting another host. */

/** `blocked` means that WebRTC exists, but finds no route even within this device. */
export type WebRtcOutcome = 'works' | 'missing' | 'blocked'

export interface StorageProbe {
  outcome: 'works' | 'denied' | 'full' | 'stuck'
  /** Null if the browser does not reveal it, as on plain http. */
  freeBytes: number | null
}

/** Time allowed for each test. Both take a fraction of a second when they work. */
const PROBE_TIMEOUT_MS = 8000
const PROBE_DATABASE = 'quorumble-connection-check'

function withTimeout<T>(work: Promise<T>, fallback: T): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => resolve(fallback), PROBE_TIMEOUT_MS)
    work.then(resolve, reject).finally(() => clearTimeout(timer))
  })
}

/** Opens a data channel between two peer connections in this page. It uses no STUN server. */
export async function probeWebRtc(): Promise<WebRtcOutcome> {
  const connections: RTCPeerConnection[] = []
  try {
    connections.push(new RTCPeerConnection(), new RTCPeerConnection())
    return await withTimeout<WebRtcOutcome>(connect(connections[0]!, connections[1]!), 'blocked')
  } catch {
    return connections.length === 0 ? 'missing' : 'blocked'
  } finally {
    for (const connection of connections) connection.close()
  }
}

async function connect(caller: RTCPeerConnection, callee: RTCPeerConnection): Promise<'works'> {
  const forwardCandidates = (from: RTCPeerConnection, to: RTCPeerConnection): void =>
    from.addEventListener('icecandidate', ({ candidate }) => {
      if (candidate !== null) to.addIceCandidate(candidate).catch(() => undefined)
    })
  forwardCandidates(caller, callee)
  forwardCandidates(callee, caller)
  const channel = caller.createDataChannel('check')
  const opened = new Promise(resolve => channel.addEventListener('open', resolve))
  await caller.setLocalDescription()
  await callee.setRemoteDescription(caller.localDescription!)
  await callee.setLocalDescription()
  await caller.setRemoteDescription(callee.localDescription!)
  await opened
  return 'works'
}

/** Writes a record to a database of its own, which it then deletes. */
export async function probeStorage(): Promise<StorageProbe> {
  try {
    return await withTimeout<StorageProbe>(
      writeRecord().then(async () => ({ outcome: 'works', freeBytes: await freeBytes() })),
      { outcome: 'stuck', freeBytes: null }
    )
  } catch (error) {
    return { outcome: (error as Error | null)?.name === 'QuotaExceededError' ? 'full' : 'denied', freeBytes: null }
  }
}

function writeRecord(): Promise<void> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(PROBE_DATABASE)
    request.onupgradeneeded = () => {
      // The request to open reports any failed write as an AbortError, after the transaction has named the cause.
      const transaction = request.transaction!
      transaction.onabort = () => reject(transaction.error ?? new Error('IndexedDB aborted a write.'))
      request.result.createObjectStore('records').put(Date.now(), 'time')
    }
    request.onerror = () => reject(request.error ?? new Error('IndexedDB refused to open a database.'))
    request.onsuccess = () => {
      request.result.close()
      indexedDB.deleteDatabase(PROBE_DATABASE)
      resolve()
    }
  })
}

async function freeBytes(): Promise<number | null> {
  // Plain http has no `storage`, and Safari 16 has it without `estimate`.
  const canEstimate = 'storage' in navigator && 'estimate' in navigator.storage
  const estimate = canEstimate ? await navigator.storage.estimate().catch(() => null) : null
  return estimate?.quota === undefined ? null : estimate.quota - (estimate.usage ?? 0)
}
