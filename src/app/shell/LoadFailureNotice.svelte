<script lang="ts">
  import { diagnoseLoadFailure, type LoadFailureCause } from '../session/loadFailure.ts'
  import RejoinCard from '../room/joining/RejoinCard.svelte'

  /**
   * Explains why part of the app failed to load and offers a remedy. This component is loaded in
   * advance, before any such failure.
   */
  /** The delay between checks while the server is unreachable. */
  const RETRY_MS = 5000
  let why = $state<LoadFailureCause | null>(null)

  function startDiagnosis(card: HTMLElement) {
    let timer: ReturnType<typeof setTimeout>
    const diagnose = async () => {
      const cause = await diagnoseLoadFailure()
      // Scroll the notice into view, because a user who pressed something further down the page
      // would otherwise miss it.
      if (why === null) card.scrollIntoView({ block: 'nearest' })
      why = cause
      if (cause === 'away' || cause === 'portal') timer = setTimeout(diagnose, RETRY_MS)
    }
    void diagnose()
    return () => clearTimeout(timer)
  }
</script>

<div {@attach startDiagnosis}>
  {#if why !== null}<RejoinCard {why} />{/if}
</div>
