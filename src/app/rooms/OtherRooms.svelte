<script lang="ts">
  import { findRoomText } from '../i18n/rooms/findRoom.ts'
  import { thisRoom } from '../session/thisRoom.svelte.ts'
  import CodeForm from './CodeForm.svelte'
  import MyRooms from './MyRooms.svelte'

  /** The front page's ways into the server's other rooms. `isFolded` keeps a second field away from a class's own form. */
  let { isFolded = false }: { isFolded?: boolean } = $props()
  let isOpened = $state(false)
</script>

<div class={['card', { isFolded }]}>
  {#if thisRoom.info?.hasOtherRooms}
    {#if isFolded && !isOpened}
      <p><button class="link" type="button" onclick={() => (isOpened = true)}>{findRoomText.other}</button></p>
    {:else}
      <div {@attach box => (isOpened ? box.querySelector('input')?.focus() : undefined)}><CodeForm /></div>
    {/if}
  {/if}
  <MyRooms isCompact />
</div>

<style>
  .card {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 22rem), 1fr));
    gap: var(--gap-3) var(--gap-6);
    padding-block: var(--gap-3);
  }
  .card:not(.isFolded) {
    border-color: var(--accent);
  }
</style>
