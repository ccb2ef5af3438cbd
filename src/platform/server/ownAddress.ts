import { networkInterfaces } from 'node:os'

/** Whether a host is loopback or the address of one of this machine's network interfaces. */
export function isOwnAddress(host: string): boolean {
  const address = host.toLowerCase().replace(/^::ffff:|%.*$/g, '')
  if (address === 'localhost' || address === '::1' || /^127(\.\d+){3}$/.test(address)) return true
  try {
    return Object.values(networkInterfaces()).some(entries => entries?.some(entry => entry.address === address))
  } catch {
    // Android and some sandboxes refuse to list the interfaces.
    return false
  }
}
