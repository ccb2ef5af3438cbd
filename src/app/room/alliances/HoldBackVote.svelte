<script lang="ts">
  import type { Hex } from '#shared/hex'
  import { allianceText } from '../../i18n/social/alliances.ts'
  import { useApp } from '../../session/appContext.ts'
  import { hasOpinions } from '../live/turnSummary.ts'

  /** Lets a validator delay its votes for one proposer's blocks, in a room whose rules allow that. */
  let { publicKey, isExplained = true }: { publicKey: Hex; isExplained?: boolean } = $props()
  const { session } = useApp()
  const text = allianceText.holdBack

  const { agent } = session.tab
  const { status, names } = $derived(session.node)
  const isOn = $derived(agent.heldBack.includes(publicKey))
</script>

{#if hasOpinions(status) && (status?.validator || isOn)}
  <div>
    <label class="check">
      <input type="checkbox" checked={isOn} onchange={() => agent.holdBack(publicKey, !isOn)} />
      {text.label(names.get(publicKey) ?? '?')}
    </label>
    {#if isExplained}<p class="small muted">{text.effect}</p>{/if}
  </div>
{/if}
