<script lang="ts">
  import { conflictText } from '../../i18n/social/conflicts.ts'
  import { useApp } from '../../session/appContext.ts'
  import Dialog from '../../ui/Dialog.svelte'
  import SendOrClose from '../transactions/SendOrClose.svelte'
  import { Submission } from '../transactions/submission.svelte.ts'

  /** A dialog in which the user signs a false statement and reports it, to see a dispute decided. */
  let { onclose }: { onclose: () => void } = $props()
  const { session } = useApp()
  const text = conflictText.stage
  const submission = new Submission(session)
  const hasBots = $derived(session.node.others.some(({ isBot, online }) => online && isBot))
  let isSigning = false

  async function send(event: SubmitEvent) {
    event.preventDefault()
    if (isSigning) return
    isSigning = true
    const signed = await session.tab.ask(api => api.signFalseClaim()).finally(() => (isSigning = false))
    if (!signed.ok) submission.refusal = signed.message
    else await submission.send({ kind: 'dispute-claim', claim: signed.value })
  }

  // The dispute appears behind the dialog, and stays open for a few blocks only.
  $effect(() => {
    if (submission.isFinal) onclose()
  })
</script>

<Dialog title={text.title} {onclose}>
  <form class="stack wide" onsubmit={send}>
    <p>{text.what}</p>
    <p>{hasBots ? text.withBots : text.withoutBots}</p>
    <p><strong>{text.cost}</strong></p>
    <SendOrClose {submission} label={text.send} {onclose} />
  </form>
</Dialog>
