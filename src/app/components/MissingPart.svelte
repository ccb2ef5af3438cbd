<script lang="ts">
  import { whyMissing, type Lack } from '../logic/pageFiles'
  import Returning from './Returning.svelte'

  /**
   * Explains why part of the app failed to load and offers a remedy. This component is loaded in
   * advance, before any such failure.
   */
  /** The delay between checks while the server is unreachable. */
  const ASK_MS = 5000
  let why = $state<Lack | null>(null)

  function look(card: HTMLElement) {
    let timer: ReturnType<typeof setTimeout>
    const entry = document.querySelector('script[type=module][src]')!.getAttribute('src')!
    const ask = async () => {
      const found = await whyMissing(location.pathname, entry)
      // A user who pressed something further down the page would otherwise miss the notice.
      if (why === null) card.scrollIntoView({ block: 'nearest' })
      why = found
      if (found === 'away') timer = setTimeout(ask, ASK_MS)
    }
    void ask()
    return () => clearTimeout(timer)
  }
</script>

<div {@attach look}>
  {#if why !== null}<Returning {why} />{/if}
</div>
