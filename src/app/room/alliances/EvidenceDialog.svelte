<script lang="ts">
  import { conflictText } from '../../i18n/social/conflicts.ts'
  import { useApp } from '../../session/appContext.ts'
  import { Submission } from '../transactions/submission.svelte.ts'
  import SendOrClose from '../transactions/SendOrClose.svelte'
  import Dialog from '../../ui/Dialog.svelte'
  import SegmentedControl from '../../ui/SegmentedControl.svelte'
  import { VERBATIM } from '../../ui/verbatim.ts'

  /**
   * A dialog for opening a dispute with evidence obtained outside the chain: two conflicting
   * transactions, or a false signed statement.
   */
  let { onclose }: { onclose: () => void } = $props()
  const { session } = useApp()
  const text = conflictText
  let kind = $state<'divergent' | 'claim'>('divergent')
  let first = $state('')
  let second = $state('')
  let claim = $state('')
  const submission = new Submission(session)

  function send(event: SubmitEvent) {
    event.preventDefault()
    void submission.send(
      kind === 'divergent' ? { kind: 'dispute-divergent', first, second } : { kind: 'dispute-claim', claim }
    )
  }
</script>

<Dialog title={text.otherTitle} {onclose}>
  <form class="stack wide" onsubmit={send}>
    <SegmentedControl
      label={text.otherKind}
      options={
        [
          ['divergent', text.otherKinds.divergent],
          ['claim', text.otherKinds.claim]
        ] as const
      }
      bind:value={kind}
    />
    {#if kind === 'divergent'}
      <label class="stack">{text.firstHex}<textarea rows="3" {...VERBATIM} bind:value={first}></textarea></label>
      <label class="stack">{text.secondHex}<textarea rows="3" {...VERBATIM} bind:value={second}></textarea></label>
    {:else}
      <label class="stack">{text.claimHex}<textarea rows="4" {...VERBATIM} bind:value={claim}></textarea></label>
      <p class="small muted">{text.claimNote}</p>
    {/if}
    <SendOrClose {submission} label={text.bring} {onclose} />
  </form>
</Dialog>

<style>
  textarea {
    font-family: var(--mono);
    font-size: max(var(--step-small), var(--min-field-font, 0px));
  }
</style>
