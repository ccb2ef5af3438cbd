<script lang="ts">
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { headcountOf } from '#shared/classroom/hall'
  import { hallText } from '#app/i18n/class/hall'
  import { studentText } from '#app/i18n/class/student'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { avatarAt } from '#app/session/avatars/avatars'
  import { thisRoom } from '#app/session/thisRoom.svelte.js'
  import JoinPanel from '../../room/joining/JoinPanel.svelte'

  /** The first screen of a student: the join form and the faces of those who are in. `board` is null before the lesson. */
  let { board }: { board: ClassBoard | null } = $props()
</script>

<div class="join-class">
  <div class="stack wide">
    <h1 tabindex="-1">{studentText.joinHeading}</h1>
    {#if thisRoom.info?.title}
      <p class="room" translate="no"><bdi>{thisRoom.info.title}</bdi></p>
    {/if}
    <p class="muted">{board?.committee ? hallText.joinLead : studentText.joinLead}</p>
    <JoinPanel />
  </div>
  {#if board}
    {const present = $derived(board.pupils.filter(({ state }) => state === 'here'))}
    {const unlisted = $derived(headcountOf(board).here - present.length)}
    <section class="stack wide" aria-labelledby="already-here">
      <h2 id="already-here">{studentText.alreadyHere}</h2>
      <ul>
        {#each [board.server, ...present] as { publicKey, name, place, face } (publicKey)}
          {const isServer = $derived(publicKey === board.server.publicKey)}
          <li>
            <Avatar known={avatarAt(face ?? place)} size="44px" eyes="open" />
            {#if isServer}
              <strong class="small" translate="no" dir="auto">{name}</strong>
              <span class="small muted">{board.address === '' ? studentText.hostTab : studentText.server}</span>
            {/if}
          </li>
        {/each}
      </ul>
      {#if unlisted > 0}<p class="muted">{hallText.more(unlisted)}</p>{/if}
    </section>
  {/if}
</div>

<style>
  .join-class {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 24rem), 1fr));
    gap: var(--gap-5) var(--gap-6);
    align-items: start;
  }
  /* The status bar would describe the simulation, which this screen does not show. */
  :global(body:has(.join-class) .head .status) {
    display: none;
  }
  .room {
    font-size: var(--step-1);
    font-weight: 650;
    line-height: 1.25;
    overflow-wrap: anywhere;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(5.25rem, 1fr));
    gap: var(--gap-3) var(--gap-1);
  }
  li {
    display: grid;
    align-content: start;
    justify-items: center;
    text-align: center;
    overflow-wrap: anywhere;
  }
</style>
