/**
 * Makes this worker's WebSockets close themselves if their handshake takes too long.
 *
 * `@libp2p/websockets` leaves the socket pending when a dial times out. Browsers run one handshake
 * per server at a time (RFC 6455, section 4.1) and wait minutes for it. After a firewall had dropped
 * one handshake, the abandoned socket would therefore hold up every later dial.
 * @returns a function that restores the browser's own class
 */
export function installWebSocketTimeout(timeoutMs: number): () => void {
  const NativeWebSocket = globalThis.WebSocket
  globalThis.WebSocket = class extends NativeWebSocket {
    constructor(url: string | URL, protocols?: string | string[]) {
      super(url, protocols)
      setTimeout(() => {
        if (this.readyState === NativeWebSocket.CONNECTING) this.close()
      }, timeoutMs)
    }
  }
  return () => void (globalThis.WebSocket = NativeWebSocket)
}
