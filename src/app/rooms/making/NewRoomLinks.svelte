<script lang="ts">
  import { ownerUrl } from '#shared/rooms/roomAddress'
  import { makeRoomText } from '#app/i18n/rooms/makeRoom'
  import { thisRoomText } from '#app/i18n/rooms/thisRoom'
  import RoomLinks from '../RoomLinks.svelte'
  import type { Result } from './formMemory.ts'

  /** What the maker of a room gets: its two links, and the way to its teacher's screen. */
  let { result }: { result: Result } = $props()
  const text = makeRoomText.made
  const { isRemembered, room, url } = $derived(result)
  /** The teacher's screen finds a remembered secret by itself, which keeps it out of the browser's history. */
  const teacherHref = $derived(isRemembered ? `${url}#/class/teacher` : ownerUrl(url, room.secret))
</script>

<h1 tabindex="-1" {@attach heading => heading.focus()}>{text.heading(room.title)}</h1>
{#if room.expiresAt !== null}<p class="caution">{thisRoomText.expiry(room.expiresAt)}</p>{/if}
<div class="flow">
  <a class="button primary" href={teacherHref}>{text.teach}</a>
</div>
<section class="card stack far">
  <RoomLinks roomUrl={url} secret={room.secret} />
</section>
<p class={isRemembered ? 'small muted' : 'caution'}>{isRemembered ? text.remembered : text.notRemembered}</p>
