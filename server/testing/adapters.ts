import type { Adapters } from '../address/systemNetwork.ts'

/** Describes a physical network adapter with these addresses, as the system lists it. */
export const adapter = (...addresses: string[]): NonNullable<Adapters[string]> =>
  addresses.map(address => ({ address, internal: false, mac: 'a4:83:e7:01:02:03', netmask: '255.255.255.0' }))
