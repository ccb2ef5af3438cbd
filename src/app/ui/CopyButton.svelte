<script lang="ts">
  import { commonText } from '../i18n/index.ts'
  import { useApp } from '../session/appContext.ts'
  import { copyText } from './clipboard.ts'

  let {
    text,
    what,
    label = null,
    primary = false
  }: {
    text: string | (() => string | Promise<string>)
    what: string
    label?: string | null
    primary?: boolean
  } = $props()
  const { announcer } = useApp()

  async function copy() {
    const done = await copyText(typeof text === 'string' ? text : text())
    announcer.announceNow(done ? commonText.copied(what) : commonText.copyFailed)
  }
</script>

<button
  class={['button', label === null && 'plain icon', primary && 'primary']}
  type="button"
  onclick={copy}
  aria-label={label === null ? `${commonText.copy}: ${what}` : undefined}
  title={label === null ? commonText.copy : undefined}
>
  <svg
    viewBox="0 0 24 24"
    width="18"
    height="18"
    fill="none"
    stroke="currentColor"
    stroke-width="1.8"
    aria-hidden="true"
  >
    <rect x="8.5" y="8.5" width="12" height="12" rx="2.5" />
    <path d="M15.5 5.5a2 2 0 0 0-2-2h-8a2 2 0 0 0-2 2v8a2 2 0 0 0 2 2" />
  </svg>
  {#if label !== null}{label}{/if}
</button>
