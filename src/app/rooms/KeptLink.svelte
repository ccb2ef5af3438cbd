<script lang="ts">
  import { untrack } from 'svelte'
  import { keptLinkText as text } from '../i18n/rooms/keptLink.ts'
  import { browserStorage, loadJson, pageFolder, saveJson } from '../session/browserStorage.ts'
  import { knownRoom } from '../session/knownRooms.ts'
  import { pageServer } from './pageAddress.ts'
  import { listedRooms, rememberThisRoom } from './roomList.ts'

  /** Offers to keep an owner's secret that the server has accepted. It asks, because the computer may be a lecture hall's. */
  let { secret }: { secret: string } = $props()
  const DECLINED_KEY = 'quorumble.keepsNoLink'
  const isKept = $derived(listedRooms().some(room => room.path === pageFolder() && room.secret !== undefined))
  let hasDeclined = $state(loadJson(browserStorage('sessionStorage'), DECLINED_KEY) === true)
  let hasFailed = $state(false)

  function keep(): void {
    hasFailed = !rememberThisRoom({ secret, wasLinkReplaced: false })
  }
  function decline(): void {
    hasDeclined = true
    saveJson(browserStorage('sessionStorage'), DECLINED_KEY, true)
  }
  // A browser that was trusted with the previous link keeps the new one.
  $effect(() => {
    if (knownRoom(pageFolder())?.secret !== undefined) untrack(keep)
  })
</script>

{#if isKept}
  <aside class="small muted" aria-label={text.label}>
    <p>{text.kept} <a href="{pageServer().href}#/rooms">{text.forget}</a></p>
  </aside>
{:else if !hasDeclined}
  <aside aria-label={text.label}>
    <div class="card flow apart">
      <p><strong>{text.offer}</strong> {text.consequence}</p>
      <div class="actions">
        <button class="button" type="button" onclick={keep}>{text.keep}</button>
        <button class="button" type="button" onclick={decline}>{text.decline}</button>
      </div>
      {#if hasFailed}<p class="error" role="alert">{text.notStored}</p>{/if}
    </div>
  </aside>
{/if}

<style>
  aside {
    max-width: var(--page);
    margin-inline: auto;
    padding: var(--gap-3) var(--gap-4) 0;
  }
  .card {
    padding-block: var(--gap-2);
  }
  .card p {
    flex: 1 1 20rem;
  }
</style>
