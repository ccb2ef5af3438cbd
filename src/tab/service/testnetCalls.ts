/** The calls that create and remove the networks that exist only in this browser. They need no node. */
import type { NodeApi } from '#shared/api'
import { forgetOriginGenesis } from '#platform/browser/originDb'
import { createTestnet, eraseTestnet } from '../testnetStorage.ts'
import { catchAsFailure } from './nodeLifecycle.ts'

export const testnetCalls = {
  createTestnet: (choice, name) => catchAsFailure(async () => ({ ok: true, value: await createTestnet(choice, name) })),

  eraseTestnet: networkId =>
    catchAsFailure(async () => {
      await eraseTestnet(networkId)
      return { ok: true, value: null }
    }),

  forgetNetwork: () =>
    catchAsFailure(async () => {
      await forgetOriginGenesis()
      return { ok: true, value: null }
    })
} satisfies Partial<NodeApi>
