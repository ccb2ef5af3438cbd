<script lang="ts">
  import type { AskedSummary } from '#shared/classroom/group'
  import { partsOf } from '#shared/classroom/questionParts'
  import { questionText } from '#app/i18n/class/questions'
  import { teacherText } from '#app/i18n/class/teacherScreen'
  import type { SendCommand } from '../classClient.svelte.ts'

  interface Props {
    question: AskedSummary
    sendCommand: SendCommand
    onclose: () => void
  }
  /** Offers to undo the withdrawal of a question that has just left the lesson card. */
  let { question, sendCommand, onclose }: Props = $props()
  const text = questionText.withdraw

  async function undo() {
    if (await sendCommand({ kind: 'withdraw-question', question: question.id, back: true })) onclose()
  }
</script>

<div class="card flow apart">
  <p role="status">{text.done(partsOf(question.text).heading)}</p>
  <div class="actions">
    <button class="button" type="button" onclick={undo}>{text.undo}</button>
    <button class="button" type="button" onclick={onclose}>{teacherText.dismiss}</button>
  </div>
</div>

<style>
  .card {
    padding-block: var(--gap-2);
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  p {
    flex: 1 1 16rem;
    overflow-wrap: anywhere;
  }
</style>
