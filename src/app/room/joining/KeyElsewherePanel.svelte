<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { keyLockText as text } from '../../i18n/node/keyLock.ts'
  import { useApp } from '../../session/appContext.ts'

  /** Explains that the node has stopped because another one runs its key. */
  const { tab } = useApp().session
</script>

<section class="card stack" aria-label={text.elsewhereTitle} {@attach card => card.scrollIntoView({ block: 'center' })}>
  <h2>{text.elsewhereTitle}</h2>
  <p role="alert">{tab.failure?.message}</p>
  <div class="actions">
    <button class="button primary" type="button" onclick={() => tab.retry()}>{commonText.start.retry}</button>
    <button class="button" type="button" onclick={() => tab.watch()}>{text.notNow}</button>
  </div>
</section>
