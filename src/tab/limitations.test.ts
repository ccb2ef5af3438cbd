import { expect, it } from 'vitest'
import { detectLimitations } from './limitations.ts'

const adviceFor = (hasWebRtc, webrtc) =>
  detectLimitations({
    page: { secureContext: true, hasWebRtc },
    transports: { webrtc },
    relays: ['/ip4/127.0.0.1/tcp/1/ws']
  }).map(({ remedy }) => remedy)

it('suggests turning on the app’s WebRTC setting only if the browser supports WebRTC', () => {
  expect(adviceFor(true, true)).toEqual([])
  expect(adviceFor(true, false)).toEqual([expect.stringContaining('Switch WebRTC on below')])
  for (const switchedOn of [true, false])
    expect(adviceFor(false, switchedOn)).toEqual([expect.stringContaining('browser’s settings')])
})
