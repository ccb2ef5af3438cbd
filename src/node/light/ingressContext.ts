import type { IngressContext } from '../network/ingress.ts'
import type { LightCore } from './lightCore.ts'

/** A light node accepts no votes or proposals, so its ingress knows no validator sets or agents. */
export const lightIngressContext = (core: LightCore): IngressContext => ({
  networkId: core.network.networkId,
  finalHeight: () => core.head.height,
  setAt: () => null,
  isAgent: () => false
})
