/** Stands in for `/quorumble.js` in an application's frame. It runs before the file's own scripts. */
import { describeRoom } from '../browser/describeRoom'
import { sha256 } from '../sha256'
import { explainRestrictions } from './explainRestrictions'
import { BRIDGE_GLOBAL } from './framedDocument'
import { frameNode } from './frameNode'
import { HostLink } from './hostLink'

const { port1, port2 } = new MessageChannel()
parent.postMessage('connect', '*', [port2])
explainRestrictions(message => port1.postMessage(message))

const linking = HostLink.open(port1).then(link => {
  document.documentElement.dataset['quorumble'] = link.place
  return link
})

/** The page has chosen the room and the agent, so the options do not matter. */
const startNode = async () => frameNode(await linking)

Object.defineProperty(globalThis, BRIDGE_GLOBAL, {
  value: { startNode, joinWithForm: startNode, describeRoom, sha256 }
})
