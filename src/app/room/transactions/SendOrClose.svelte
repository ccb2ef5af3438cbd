<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import type { Submission } from './submission.svelte.ts'
  import SubmissionStatus from './SubmissionStatus.svelte'

  /**
   * Ends the form of a dialog that sends one transaction. Its button closes the dialog unless the
   * transaction is still to be sent or has failed. It stays the same element, to keep the focus.
   */
  let { submission, label, onclose }: { submission: Submission; label: string; onclose: () => void } = $props()

  function onclick(event: MouseEvent) {
    if (!submission.isAccepted) return
    event.preventDefault()
    onclose()
  }
</script>

<SubmissionStatus {submission} />
<p class="actions">
  <button class={['button', !submission.isAccepted && 'primary']} type="submit" {onclick}>
    {submission.isAccepted ? commonText.close : label}
  </button>
</p>
