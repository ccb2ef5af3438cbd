<script lang="ts">
  import { onMount } from 'svelte'
  import { myRoomsText as text } from '../i18n/rooms/myRooms.ts'
  import { pageFolder } from '../session/browserStorage.ts'
  import { forgetRoom } from '../session/knownRooms.ts'
  import { dropSecret } from './heldSecrets.ts'
  import MyRoomRow from './MyRoomRow.svelte'
  import { listedRooms, refreshRoom } from './roomList.ts'

  /** The rooms that this browser owns or has joined. The compact form has only links to the latest other ones. */
  let { isCompact = false }: { isCompact?: boolean } = $props()
  const id = $props.id()
  /** More rows would push the front page off a phone's screen. */
  const MAX_COMPACT_ROWS = 3
  const rooms = $derived(listedRooms())
  const others = $derived(rooms.filter(({ path }) => path !== pageFolder()))
  const shown = $derived(isCompact ? others.slice(0, MAX_COMPACT_ROWS) : rooms)
  let heading = $state<HTMLElement>()
  let news = $state('')

  // One request at a time stays within the server's limits, however long the list is.
  async function refreshInTurn(): Promise<void> {
    for (const { path } of shown) await refreshRoom(path)
  }
  onMount(() => void refreshInTurn())

  function forget(path: string, title: string): void {
    forgetRoom(path)
    dropSecret('owner', new URL(path, location.origin))
    news = text.forgotten(title)
    heading?.focus()
  }
</script>

{#if !isCompact || shown.length > 0}
  <section class={['stack', isCompact ? 'compact' : 'card']} aria-labelledby={id}>
    <div class="flow apart">
      <h2 {id} tabindex="-1" bind:this={heading}>{text.heading}</h2>
      {#if isCompact && others.length > shown.length}<a class="small" href="#/rooms">{text.all(rooms.length)}</a>{/if}
    </div>
    {#if shown.length === 0}
      <p class="muted">{text.empty}</p>
    {:else}
      <ul>
        {#each shown as room (room.path)}
          <MyRoomRow {room} {isCompact} onforget={title => forget(room.path, title)} />
        {/each}
      </ul>
    {/if}
    <p class="visually-hidden" role="status">{news}</p>
  </section>
{/if}

<style>
  h2 {
    outline: none;
  }
  .compact {
    align-content: start;
    gap: var(--gap-1);
  }
  .compact h2 {
    font-size: var(--step-0);
    line-height: inherit;
  }
</style>
