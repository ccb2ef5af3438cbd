<script lang="ts">
  import { NO_SUCH_ROOM } from '#shared/rooms/roomsApi'
  import { thisRoomText as text } from '../i18n/rooms/thisRoom.ts'
  import { pageFolder } from '../session/browserStorage.ts'
  import { knownRoom } from '../session/knownRooms.ts'
  import { thisRoom } from '../session/thisRoom.svelte.ts'
  import { pageServer } from './pageAddress.ts'

  /** Stands above a page whose room refuses for now, and in place of one whose room is gone. */
  const room = $derived(thisRoom.info ?? knownRoom(pageFolder()))
</script>

{#if thisRoom.refusal?.code === NO_SUCH_ROOM}
  <main class="stack far">
    <h1 tabindex="-1" {@attach heading => heading.focus()}>{text.gone.heading}</h1>
    <p>{text.gone.cause(room?.title ?? null, (room?.expiresAt ?? Infinity) <= Date.now())} {text.gone.remedy}</p>
    <p class="muted">{text.gone.kept}</p>
    <p><a class="button primary" href={pageServer().href}>{text.gone.frontPage}</a></p>
  </main>
{:else if thisRoom.refusal}
  <p class="caution" role="alert"><strong>{text.refuses}</strong> {thisRoom.refusal.message}</p>
{/if}

<style>
  main {
    max-width: 40rem;
    margin-inline: auto;
    padding: 12vh var(--gap-4);
  }
  p {
    overflow-wrap: anywhere;
  }
  .caution {
    border-radius: 0;
  }
</style>
