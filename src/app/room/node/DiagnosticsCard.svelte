<script lang="ts">
  import { nodeText } from '../../i18n/node/node.ts'
  import { useApp } from '../../session/appContext.ts'
  import Field from '../../ui/Field.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'
  import NodeLog from './NodeLog.svelte'

  /** Shows the node's identifiers, counters, version and log. */
  const { session, clock } = useApp()
  let open = $state(false)
  const info = $derived(session.node.info)
  const status = $derived(session.node.status)
  const reasons = $derived(Object.entries(info?.verdicts.reasons ?? {}).sort((a, b) => b[1] - a[1]))
  const sent = $derived.by(() => {
    const topics = Object.values(info?.deliveries ?? {})
    return nodeText.health.sentValue(
      topics.reduce((sum, { messages }) => sum + messages, 0),
      topics.reduce((sum, each) => sum + each.sent, 0),
      topics.reduce((sum, { failed }) => sum + failed, 0)
    )
  })
</script>

<Disclosure
  id="diagnostics"
  title={nodeText.sections.diagnostics}
  summary={nodeText.summaries.diagnostics}
  isPrinted
  bind:open
>
  {#if info && status}
    <dl>
      <Field name={nodeText.agentId} value={status.agentId} copy />
      <Field name={nodeText.peerId} value={status.peerId} copy />
      <Field name={nodeText.health.network} value={status.networkId} copy />
      <Field name={nodeText.health.version} value={status.version} />
      <Field name={nodeText.health.gap} value={nodeText.health.gapValue(info.worstGapMs, clock.worstGapMs)} />
      <Field name={nodeText.health.dataPath} value={nodeText.health.dataPaths[info.dataPath]} />
      <Field name={nodeText.health.connections} value={String(info.peerConnectionsMade)} />
      <Field
        name={nodeText.health.verdicts}
        value={nodeText.health.verdictsValue(info.verdicts.accept, info.verdicts.ignore, info.verdicts.reject)}
      />
      <Field name={nodeText.health.sent} value={sent} />
      <Field name={nodeText.health.signatures} value={nodeText.health.signaturesValue(info.signatures)} />
      {#if info.light}<Field name={nodeText.health.light} value={nodeText.health.lightValue(info.light)} />{/if}
      {#if reasons.length > 0}
        <Field name={nodeText.health.reasons} value={reasons.map(([code, n]) => `${code} ${n}`).join(', ')} />
      {/if}
    </dl>
    <p class="muted small">{nodeText.health.gapNote} {info.missing.length === 0 ? nodeText.nothingMissing : ''}</p>
  {/if}
  {#if open}<NodeLog />{/if}
</Disclosure>
