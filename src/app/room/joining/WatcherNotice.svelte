<script lang="ts">
  import { keyLockText as text } from '../../i18n/node/keyLock.ts'
  import { useApp } from '../../session/appContext.ts'

  /** Says that this tab shows the room without an agent, and leads back to the stored key. */
  const { tab } = useApp().session
</script>

<section class="card" aria-label={text.notNow} {@attach card => card.scrollIntoView({ block: 'center' })}>
  <p role="status">{text.watching}</p>
  <button class="button" type="button" onclick={() => tab.restart()}>{text.stopWatching}</button>
</section>

<style>
  section {
    display: flex;
    align-items: center;
    gap: var(--gap-3);
    padding-block: var(--gap-3);
  }
  p {
    flex: 1;
  }
</style>
