<script lang="ts">
  import type { DisputableView } from '../../../bridge/conflicts'
  import { conflictText } from '../../i18n/conflicts'
  import { useApp } from '../../shell/appContext'
  import Dialog from '../../ui/Dialog.svelte'

  /**
   * A button that opens an on-chain dispute about a contradiction that this node has found. It
   * explains the consequences and asks for confirmation first.
   */
  let { fact }: { fact: DisputableView } = $props()
  const { session, announcer } = useApp()
  const text = conflictText
  let isConfirming = $state(false)
  let failure = $state('')
  /**
   * Whether the user has submitted the dispute, which hides the button. The node's own list cannot
   * be used for this, because it changes only once the dispute is in a block.
   */
  let sent = $state(false)

  async function submitDispute() {
    failure = ''
    const { subject, first, second } = fact
    const result = await session.tab.submit(
      fact.kind === 'clash'
        ? { kind: 'dispute', member: subject.publicKey, first: first.id, second: second.id }
        : { kind: 'dispute-divergent', first: fact.evidence[0], second: fact.evidence[1] }
    )
    if (!result.ok) {
      failure = result.message
      return
    }
    isConfirming = false
    sent = true
    announcer.announceNow(text.brought)
  }
</script>

{#if sent}
  <span class="small muted">{text.brought}</span>
{:else}
  <button
    class="button"
    type="button"
    aria-haspopup="dialog"
    aria-label={text.disputeOf(fact.subject.name)}
    onclick={() => (isConfirming = true)}>{text.dispute}</button
  >
{/if}
{#if isConfirming}
  <Dialog title={text.title} publicKey={fact.subject.publicKey} onclose={() => (isConfirming = false)}>
    <p><strong translate="no" dir="auto">{fact.subject.name}</strong>: {text.kind[fact.kind]}</p>
    <p>{text.explain}</p>
    <p>{text.ifUpheld[fact.kind](fact.subject.name)}</p>
    <p class="small muted">{text.never}: {text.neverText}</p>
    {#if failure !== ''}<p class="error" role="alert">{failure}</p>{/if}
    <p class="actions"><button class="button primary" type="button" onclick={submitDispute}>{text.bring}</button></p>
  </Dialog>
{/if}
