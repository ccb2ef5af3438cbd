/** How a server's node behaves towards other agents. */
import { personalityOf } from '#core/opinions/personalities'
import type { RuntimeOptions } from '#node/runtime/nodeRuntime'

/**
 * The server allies with anyone who asks, so an alliance must not buy its vote. The rational
 * personality is the only one whose block scores ignore trust, alliances, mood, drama and payments.
 */
export const UNATTENDED_SERVER = {
  isUnattended: true,
  personality: personalityOf('rational')
} satisfies Partial<RuntimeOptions>
