<script lang="ts">
  import { keyLockText } from '../../i18n/keyLock'
  import { roleText } from '../../i18n/nodeRole'
  import { useApp } from '../../shell/appContext'

  /** Shows whether this tab is a full node or a light node, and lets the user switch. */
  const { session } = useApp()
  const light = $derived(session.tab.role === 'light')
</script>

<section class="card" aria-label={roleText.heading}>
  <h2>{light ? roleText.light : roleText.full}</h2>
  <p>{light ? roleText.lightText : roleText.fullText}</p>
  {#if session.live && session.tab.key.protection !== null}<p>{keyLockText.role[session.tab.key.protection]}</p>{/if}
  <p>
    <button
      class={['button', light && 'primary']}
      type="button"
      onclick={() => session.tab.changeRole(light ? 'full' : 'light')}
      >{light ? roleText.become : roleText.becomeLight}</button
    >
  </p>
</section>
