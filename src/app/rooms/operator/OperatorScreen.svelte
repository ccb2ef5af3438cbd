<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import { makeRoomText } from '#app/i18n/rooms/makeRoom'
  import { operatorText as text } from '#app/i18n/rooms/operator'
  import { roomsPageText } from '#app/i18n/rooms/roomsPage'
  import CopyField from '../CopyField.svelte'
  import { heldSecret } from '../heldSecrets.ts'
  import RestoreRoom from '../RestoreRoom.svelte'
  import { ROOMS_HREFS } from '../roomsRoutes.ts'
  import MakerLinks from './MakerLinks.svelte'
  import RestoredRooms from './RestoredRooms.svelte'
  import RoomDialog from './RoomDialog.svelte'
  import { needsAttention } from './roomRows.ts'
  import RoomTable from './RoomTable.svelte'
  import { ServerWatch } from './serverWatch.svelte.ts'

  /** The operator's screen: every room of the server, and who may make more. */
  let { server }: { server: URL } = $props()
  const secret = untrack(() => heldSecret('operator', server))
  const watch = untrack(() => new ServerWatch(server, secret))
  /** The name of the room whose dialog is open. Null is the main room's. */
  let managedName = $state<string | null>()
  const listing = $derived(watch.isRefused ? null : watch.listing)
  const managed = $derived(listing?.rooms.find(({ name }) => name === managedName))

  onMount(() => (secret === '' ? undefined : watch.start()))
</script>

<div class="flow apart">
  <h1 tabindex="-1">{text.heading}</h1>
  {#if listing}<a class="button primary" href={ROOMS_HREFS.new}>{makeRoomText.heading}</a>{/if}
</div>
{#if secret === '' || watch.isRefused}
  <p class="caution" role="alert">{secret === '' ? text.noSecret : text.wrongSecret}</p>
  <p>{text.printLink} <code class="below">{text.command}</code></p>
{:else if watch.failure !== ''}
  <p class="caution" role="alert">{watch.failure} {listing ? text.stale : ''}</p>
{:else if !listing}
  <p class="muted" role="status">{roomsPageText.loading}</p>
{/if}
{#if listing}
  {const { freeBytes, makerLinks, metricsToken, rooms, visitorsMakeRooms } = $derived(listing)}
  {const troubled = $derived(rooms.filter(needsAttention).length)}
  <p class="muted">
    {text.summary(rooms.length, rooms.filter(({ state }) => state === 'awake').length)}
    {#if freeBytes !== null}{text.free(freeBytes)}{/if}
    {#if visitorsMakeRooms}{text.visitors}{/if}
    {#if troubled > 0}<strong>{text.needAttention(troubled)}</strong>{/if}
  </p>
  <RestoredRooms rooms={rooms.filter(({ halt, problem }) => halt === 'restored' && problem === null)} {watch} />
  <RoomTable {rooms} {server} now={watch.listedAt} onmanage={({ name }) => (managedName = name)} />
  <div class="tools">
    <MakerLinks links={makerLinks} {watch} />
    <!-- The tools that an operator rarely needs, each folded away. -->
    <div class="stack far">
      <RestoreRoom {server} {secret} onrestored={() => watch.refresh()} onchoose={name => (managedName = name)} />
      <details class="card">
        <summary><strong>{text.metrics.heading}</strong></summary>
        <CopyField label={text.metrics.token} value={metricsToken}>
          <p class="about small muted">{text.metrics.about(new URL('metrics', server).href)}</p>
        </CopyField>
      </details>
    </div>
  </div>
  {#if managed}<RoomDialog room={managed} {watch} onclose={() => (managedName = undefined)} />{/if}
{/if}

<style>
  p > strong {
    color: var(--warn);
  }
  .tools {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(26rem, 100%), 1fr));
    align-items: start;
    gap: var(--gap-4);
  }
  details:not([open]) {
    padding-block: var(--gap-2);
  }
  .about {
    overflow-wrap: anywhere;
  }
</style>
