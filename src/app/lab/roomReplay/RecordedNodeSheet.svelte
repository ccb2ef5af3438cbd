<script lang="ts">
  import { LAB_MESSAGE_KINDS } from '#shared/lab/lab'
  import { commonText } from '#app/i18n'
  import { labText } from '#app/i18n/lab/lab'
  import { clockTime } from '#app/i18n/format'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { outageAt } from '../moment.ts'
  import type { RoomPlayback } from './roomPlayback.svelte.ts'

  /**
   * Lists the messages that this tab received from one node for the current height. `crashHref`
   * links to a simulation in which that node has crashed.
   */
  let { playback, node, crashHref }: { playback: RoomPlayback; node: number; crashHref: string | null } = $props()

  const { recorded: text } = labText
  const room = $derived(playback.room!)
  const member = $derived(room.members[node]!)
  const timeline = $derived(playback.moment!.timeline)
  const silence = $derived(outageAt(room.script, node, playback.at))
  const messages = $derived.by(() => {
    const { messages: m, length } = room.trace
    if (timeline === null) return []
    const received: { kind: (typeof LAB_MESSAGE_KINDS)[number]; offsetMs: number }[] = []
    for (let i = timeline.firstMessage; i < length; i++)
      if (m.height[i] === timeline.height && m.from[i] === node && m.arriveAt[i]! <= playback.at)
        received.push({ kind: LAB_MESSAGE_KINDS[m.kind[i]!]!, offsetMs: m.arriveAt[i]! - timeline.proposedAt })
    return received
  })
</script>

<section class="sheet inspector" aria-label={member.name}>
  <header>
    <h2>
      <Avatar publicKey={String(node)} size="30px" eyes={silence === null ? 'open' : 'closed'} />
      {node === room.me ? text.own(member.name) : member.name}
    </h2>
    <button
      class="button plain icon"
      type="button"
      onclick={() => (playback.chosen = null)}
      aria-label={commonText.close}
    >
      ✕
    </button>
  </header>
  {#if silence !== null}
    <p>{text.silentSince(clockTime(room.beganAt + silence.at))}</p>
  {:else if messages.length === 0 && timeline !== null}
    <p>{text.nothingReceived(timeline.height)}</p>
  {/if}
  {#if messages.length > 0}<p class="muted small">{text.about(timeline!.height)}</p>{/if}
  <ul>
    {#each messages as { kind, offsetMs }, i (i)}
      <li>{text.received[kind as 'block' | 'vote' | 'final']} <b>{text.later(offsetMs)}</b></li>
    {/each}
  </ul>
  {#if crashHref !== null}<a class="button" href={crashHref}>{text.goOnWithout(member.name)}</a>{/if}
</section>

<style>
  section {
    display: grid;
    gap: var(--gap-3);
  }
  li {
    display: flex;
    justify-content: space-between;
  }
</style>
