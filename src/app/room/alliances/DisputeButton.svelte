<script lang="ts">
  import type { DisputableView } from '#shared/social/conflicts'
  import { conflictText } from '../../i18n/social/conflicts.ts'
  import { useApp } from '../../session/appContext.ts'
  import { Submission } from '../transactions/submission.svelte.ts'
  import TransactionFate from '../transactions/TransactionFate.svelte'
  import Dialog from '../../ui/Dialog.svelte'

  /**
   * A button that opens an on-chain dispute about a contradiction that this node has found. It
   * explains the consequences and asks for confirmation first.
   */
  let { fact }: { fact: DisputableView } = $props()
  const { session } = useApp()
  const text = conflictText
  let isConfirming = $state(false)
  const submission = new Submission(
    session,
    ({ kind, fields }) =>
      kind === 'dispute' && fields.subject === fact.subject.publicKey && fields.contradiction === fact.kind
  )

  async function submitDispute() {
    const { subject, first, second } = fact
    const isAccepted = await submission.send(
      fact.kind === 'clash'
        ? { kind: 'dispute', member: subject.publicKey, first: first.id, second: second.id }
        : { kind: 'dispute-divergent', first: fact.evidence[0], second: fact.evidence[1] }
    )
    if (isAccepted) isConfirming = false
  }
</script>

<TransactionFate id={submission.id} />
{#if !submission.isAccepted}
  <button
    class="button"
    type="button"
    aria-haspopup="dialog"
    aria-label={text.disputeOf(fact.subject.name)}
    onclick={() => (isConfirming = true)}
  >
    {text.dispute}
  </button>
{/if}
{#if isConfirming}
  <Dialog title={text.title} publicKey={fact.subject.publicKey} onclose={() => (isConfirming = false)}>
    <p><strong translate="no" dir="auto">{fact.subject.name}</strong>: {text.kind[fact.kind]}</p>
    <p>{text.explain}</p>
    <p>{text.ifUpheld[fact.kind](fact.subject.name)}</p>
    <p class="small muted">{text.never}: {text.neverText}</p>
    {#if submission.refusal !== ''}<p class="error" role="alert">{submission.refusal}</p>{/if}
    <p class="actions"><button class="button primary" type="button" onclick={submitDispute}>{text.bring}</button></p>
  </Dialog>
{/if}
