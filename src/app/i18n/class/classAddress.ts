/** The text about the address at which students join a class. */
import type { AddressChoice } from '#shared/classroom/classAddress'

const KIND_LABELS = { network: '', 'link-local': ', no router', vpn: ', VPN', virtual: ', virtual', loopback: '' }

export const addressText = {
  label: 'Students open',
  automatic: (address: string) => `${address} (automatic)`,
  chooseAutomatically: 'Choose automatically',
  choice: ({ adapter, address, kind }: AddressChoice) => `${address} (${adapter}${KIND_LABELS[kind]})`,
  warnings: {
    loopback: 'Only this computer can open this address. For a class, start the server with --host 0.0.0.0.',
    'no-network': 'The server’s computer has no network address. Connect it to the class’s network.',
    'ipv6-only': 'This network offers only IPv6. For a class, start the server with --host :: instead.',
    'link-local': 'No router gave the server an address, so students may not reach it. Check its network.',
    vpn: 'This address belongs to a VPN, so only devices on that VPN can open it.',
    virtual:
      'This address belongs to a container or virtual machine. If students cannot open it, start the server with --public-url.'
  },
  withheld: 'The address for joining appears when the server responds.',
  moved: 'If the server’s computer has changed network, this page’s address no longer works. On that computer:',
  reopen: (host: string) => `Continue at ${host}`
}
