<script lang="ts" module>
  import type { TrafficView } from '#shared/views/diagnostics'

  /** What this tab last received in each role, which outlasts the switch from one to the other. */
  const measured = $state<{ full?: TrafficView; light?: TrafficView }>({})
</script>

<script lang="ts">
  import { untrack } from 'svelte'
  import { dataUseText } from '../../i18n/node/nodeRole.ts'
  import { useApp } from '../../session/appContext.ts'
  import { dataUseSentence } from './dataUseSentence.ts'

  /** Says how much data this node receives, and what a light node saves. */
  const { session } = useApp()
  const role = $derived(session.node.status?.role === 'light' ? 'light' : 'full')
  $effect(() => {
    const traffic = session.node.info?.traffic
    if (traffic) untrack(() => (measured[session.node.info?.light ? 'light' : 'full'] = traffic))
  })
</script>

<p><strong>{dataUseSentence(role, measured)}</strong></p>
<p class="muted small">{dataUseText.method}</p>
