<script lang="ts">
  import { commonText } from '../i18n/index.ts'
  import { useApp } from '../session/appContext.ts'
  import type { Theme } from '../session/settings.svelte.ts'

  const { session, announcer } = useApp()
  const NEXT: Record<Theme, Theme> = { auto: 'light', light: 'dark', dark: 'auto' }
  const ICON: Record<Theme, string> = {
    auto: 'M12 3a9 9 0 1 0 0 18ZM12 3a9 9 0 0 1 0 18',
    light:
      'M12 8a4 4 0 1 0 0 8 4 4 0 0 0 0-8ZM12 2v2M12 20v2M2 12h2M20 12h2M5 5l1.4 1.4M17.6 17.6 19 19M5 19l1.4-1.4M17.6 6.4 19 5',
    dark: 'M20 14.5A8.5 8.5 0 0 1 9.5 4a8.5 8.5 0 1 0 10.5 10.5Z'
  }
  const theme = $derived(session.settings.theme)
  $effect(() => {
    if (theme === 'auto') delete document.documentElement.dataset.theme
    else document.documentElement.dataset.theme = theme
  })

  function change() {
    session.settings.change({ theme: NEXT[theme] })
    announcer.announceNow(`${commonText.theme.label}: ${commonText.theme[theme].toLowerCase()}`)
  }
</script>

<button
  class="button plain icon"
  type="button"
  onclick={change}
  aria-label={commonText.theme.next(commonText.theme[theme])}
  title={`${commonText.theme.label}: ${commonText.theme[theme]}`}
>
  <svg
    viewBox="0 0 24 24"
    width="20"
    height="20"
    fill={theme === 'auto' ? 'currentColor' : 'none'}
    stroke="currentColor"
    stroke-width="1.8"
    stroke-linecap="round"
    stroke-linejoin="round"
    aria-hidden="true"
  >
    <path d={ICON[theme]} fill-opacity={theme === 'auto' ? 0.35 : 1} />
  </svg>
</button>
