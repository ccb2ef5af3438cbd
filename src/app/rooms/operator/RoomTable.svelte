<script lang="ts">
  import { roomPath } from '#shared/rooms/roomAddress'
  import type { RoomListing } from '#shared/rooms/roomsApi'
  import { operatorText as text } from '#app/i18n/rooms/operator'
  import { findRooms, needsAttention, stateOf, titleOf, type RoomOrder } from './roomRows.ts'

  interface Props {
    rooms: readonly RoomListing[]
    server: URL
    now: number
    onmanage: (room: RoomListing) => void
  }
  /** The server's rooms, with a search and a choice of order. */
  let { rooms, server, now, onmanage }: Props = $props()
  /** The rows that are drawn at first, and with each press of *Show more*. A server can have thousands of rooms. */
  const ROWS_PER_PAGE = 20

  let typed = $state('')
  let order = $state<RoomOrder>('use')
  let limit = $state(ROWS_PER_PAGE)
  const found = $derived(findRooms(rooms, typed, order))
  const shown = $derived(found.slice(0, limit))
</script>

<section class="card stack wide" aria-label={text.list}>
  {#if rooms.length > 1}
    <div class="controls" oninput={() => (limit = ROWS_PER_PAGE)}>
      <label>{text.search}<input type="search" placeholder={text.searchHint} bind:value={typed} /></label>
      <label>
        {text.sort}
        <select bind:value={order}>
          {#each Object.entries(text.orders) as [value, label] (value)}<option {value}>{label}</option>{/each}
        </select>
      </label>
    </div>
  {/if}
  {#if shown.length > 0}
    <table>
      <thead>
        <tr>
          {#each text.columns as column (column)}<th scope="col">{column}</th>{/each}
          <th scope="col"><span class="visually-hidden">{text.manage}</span></th>
        </tr>
      </thead>
      <tbody>
        {#each shown as room (room.name)}
          {const path = $derived(server.pathname + roomPath(room.name))}
          <tr>
            <th scope="row">
              <bdi class="below">{titleOf(room)}</bdi>
              <a class="small" href={path} target="_blank" translate="no">
                {room.name === null ? server.host + path : path}
              </a>
              {#if room.madeBy.kind !== 'operator'}
                <span class="origin small muted below">{text.room.origin(room)}</span>
              {/if}
              {#if room.problem !== null}<span class="problem small error below">{room.problem}</span>{/if}
            </th>
            <td class={['state', room.state, { flagged: needsAttention(room) }]}>{text.states[stateOf(room)]}</td>
            <td>{text.people(room)}</td>
            <td>{text.size(room.bytes)}</td>
            <td>{text.lastUse(room.usedAt, now)}</td>
            <td class="manage">
              <button
                class="button"
                type="button"
                aria-haspopup="dialog"
                aria-label={text.manageOf(titleOf(room))}
                onclick={() => onmanage(room)}
              >
                {text.manage}
              </button>
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
  <div class="flow apart">
    <p class="small muted" role="status">
      {found.length === 0 ? text.noMatch : rooms.length === 1 ? text.onlyMain : text.shown(shown.length, found.length)}
    </p>
    {#if found.length > limit}
      <button class="button" type="button" data-stepper onclick={() => (limit += ROWS_PER_PAGE)}>{text.more}</button>
    {/if}
  </div>
</section>

<style>
  .origin {
    font-weight: normal;
  }
  .controls {
    display: grid;
    grid-template-columns: minmax(0, 24rem) 7.5rem;
    gap: var(--gap-3);
  }
  label {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-1);
  }
  tr > :first-child {
    padding-inline-start: 0;
  }
  tbody th {
    color: var(--text);
    font-size: var(--step-0);
    white-space: normal;
    overflow-wrap: anywhere;
  }
  bdi {
    width: fit-content;
  }
  a,
  .problem {
    font-weight: 400;
  }
  a {
    display: inline-block;
    min-width: 24px;
    line-height: 24px;
  }
  td {
    white-space: nowrap;
  }
  .state {
    color: var(--muted);
    font-weight: 600;
  }
  .awake {
    color: var(--good);
  }
  .flagged {
    color: var(--warn);
  }
  .damaged {
    color: var(--bad);
  }
  .manage {
    padding-inline-end: 0;
    text-align: end;
  }
  /* Each row becomes a title with its facts below it. They need no headings, because each names its unit. */
  @media (max-width: 899px) {
    thead {
      display: none;
    }
    tr {
      position: relative;
      display: flex;
      flex-wrap: wrap;
      gap: 0 var(--gap-3);
      padding-block: var(--gap-3);
      border-top: 1px solid var(--line);
    }
    th,
    td {
      padding: 0;
      border: 0;
      font-size: var(--step-small);
    }
    tbody th {
      flex: 0 0 100%;
      padding-inline-end: 6.25rem;
    }
    .manage {
      position: absolute;
      inset-inline-end: 0;
    }
  }
</style>
