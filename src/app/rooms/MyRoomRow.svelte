<script lang="ts">
  import { ownerUrl } from '#shared/rooms/roomAddress'
  import { roomInPath } from '#shared/rooms/roomInPath'
  import { myRoomsText as text } from '../i18n/rooms/myRooms.ts'
  import type { KnownRoom } from '../session/knownRooms.ts'
  import Confirmation from '../ui/Confirmation.svelte'
  import CopyButton from '../ui/CopyButton.svelte'

  interface Props {
    room: KnownRoom
    isCompact: boolean
    onforget: (title: string) => void
  }
  let { room, isCompact, onforget }: Props = $props()
  const title = $derived(room.title ?? roomInPath(room.path).name ?? text.mainRoom)
  const secret = $derived(room.isGone ? undefined : room.secret)
  const studentsHref = $derived(`${room.path}#/`)
  /** The teacher's screen reads the secret from the list, so that the browser's history never holds it. */
  const href = $derived(secret === undefined ? studentsHref : `${room.path}#/class/teacher`)
  const facts = $derived.by(() => {
    if (room.isGone) return [text.gone]
    const role = secret === undefined ? room.hasJoined && text.joined : text.owner
    if (isCompact) return [role]
    return [role, room.expiresAt && text.expires(room.expiresAt)]
  })
  let isConfirming = $state(false)

  function forget(): void {
    if (secret === undefined) onforget(title)
    else isConfirming = true
  }
</script>

<li class={['flow', { isCompact }]}>
  <div class="room">
    {#if room.isGone}
      <span class={['title', 'muted', { truncate: isCompact }]} dir="auto" translate="no">{title}</span>
    {:else}
      <a class={['title', { truncate: isCompact }]} {href} dir="auto" translate="no">{title}</a>
    {/if}
    <span class="facts small muted">{facts.filter(Boolean).join(' · ')}</span>
    {#if room.wasLinkReplaced && secret === undefined && !room.isGone && !isCompact}
      <span class="small">{text.linkReplaced}</span>
    {/if}
  </div>
  {#if !isCompact}
    <div class="actions">
      {#if secret !== undefined}
        <a class="button" href={studentsHref} aria-label={text.visitRoom(title)}>{text.visit}</a>
      {/if}
      <button class="button" type="button" aria-label={text.forgetRoom(title)} onclick={forget}>
        {text.forget}
      </button>
    </div>
  {/if}
  {#if isConfirming && secret !== undefined}
    <Confirmation
      name={text.forgetRoom(title)}
      labels={text.confirm}
      isDestructive
      onyes={() => onforget(title)}
      onno={() => (isConfirming = false)}
    >
      <p>{text.onlyCopy}</p>
      <p><CopyButton text={ownerUrl(location.origin + room.path, secret)} what={text.link} label={text.copyLink} /></p>
    </Confirmation>
  {/if}
</li>

<style>
  li:not(.isCompact) {
    padding-block: var(--gap-2);
    border-top: 1px solid var(--line);
  }
  .room {
    display: grid;
    flex: 1 1 11rem;
    justify-items: start;
    min-width: 0;
  }
  .title {
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  .isCompact .room {
    display: flex;
    align-items: baseline;
    gap: var(--gap-3);
  }
  .isCompact .title {
    padding-block: var(--gap-1);
  }
  .isCompact .facts {
    flex: none;
  }
</style>
