<script lang="ts">
  import { roomsPageText as text } from '../i18n/rooms/roomsPage.ts'
  import CodeForm from './CodeForm.svelte'
  import MakeRoomOffer from './making/MakeRoomOffer.svelte'
  import MyRooms from './MyRooms.svelte'

  /** The rooms that this browser owns or has joined, and the ways to another. */
  let { hasServer, hasDeleted }: { hasServer: boolean; hasDeleted: boolean } = $props()
</script>

<div class="column stack far">
  <h1 tabindex="-1">{text.heading}</h1>
  {#if hasDeleted}<p class="card" role="status">{text.deleted}</p>{/if}
  {#if hasServer}<MakeRoomOffer />{/if}
  <MyRooms />
  {#if hasServer}
    <div class="card"><CodeForm /></div>
  {/if}
</div>

<style>
  .column {
    width: min(100%, 44rem);
    margin-inline: auto;
  }
</style>
