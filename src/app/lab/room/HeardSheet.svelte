<script lang="ts">
  import { LAB_KINDS } from '../../../bridge/lab'
  import { t } from '../../i18n'
  import { labText } from '../../i18n/lab'
  import { clockTime } from '../../logic/format'
  import Mark from '../../components/Mark.svelte'
  import { outBy } from '../moment'
  import type { RoomReel } from './roomReel.svelte'

  /**
   * Lists the messages that this tab received from one node for the current height. `crashHref`
   * links to a simulation in which that node has crashed.
   */
  let { reel, node, without }: { reel: RoomReel; node: number; without: string | null } = $props()

  const { heard } = labText
  const room = $derived(reel.room!)
  const member = $derived(room.members[node]!)
  const story = $derived(reel.moment!.story)
  const silence = $derived(outBy(room.script, node, reel.at))
  const words = $derived.by(() => {
    const { messages: m, length } = room.trace
    if (story === null) return []
    const said: { kind: (typeof LAB_KINDS)[number]; later: number }[] = []
    for (let i = story.firstMessage; i < length; i++)
      if (m.height[i] === story.height && m.from[i] === node && m.arriveAt[i]! <= reel.at)
        said.push({ kind: LAB_KINDS[m.kind[i]!]!, later: m.arriveAt[i]! - story.struckAt })
    return said
  })
</script>

<section class="sheet" aria-label={member.name}>
  <header>
    <h2><Mark publicKey={String(node)} size="30px" eyes={silence === null ? 'open' : 'closed'} /> {node === room.me ? heard.own(member.name) : member.name}</h2>
    <button class="button plain icon" type="button" onclick={() => (reel.chosen = null)} aria-label={t.close}>✕</button>
  </header>
  {#if silence !== null}<p>{heard.silentSince(clockTime(room.beganAt + silence.at))}</p>
  {:else if words.length === 0 && story !== null}<p>{heard.nothingSaid(story.height)}</p>{/if}
  {#if words.length > 0}<p class="muted small">{heard.about(story!.height)}</p>{/if}
  <ul>
    {#each words as { kind, later }, i (i)}<li>{heard.said[kind as 'block' | 'vote' | 'final']} <b>{heard.later(later)}</b></li>{/each}
  </ul>
  {#if without !== null}<a class="button" href={without}>{heard.goOnWithout(member.name)}</a>{/if}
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
