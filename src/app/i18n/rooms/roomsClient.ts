export const roomsClientText = {
  unreachable: 'The server does not answer. Check your connection, and try again.'
}
