<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import type { Act } from '../../../bridge/lab'
  import { queryOf } from '../../../bridge/labLink'
  import { useApp } from '../../context'
  import { labText } from '../../i18n/lab'
  import { clockTime } from '../../logic/format'
  import NodeNeeded from '../../components/NodeNeeded.svelte'
  import { windByKey } from '../keys'
  import { playing, type StepBy } from '../reel.svelte'
  import Deck from '../Deck.svelte'
  import Faces from '../Faces.svelte'
  import Stage from '../Stage.svelte'
  import Strip from '../Strip.svelte'
  import TimeSlider from '../TimeSlider.svelte'
  import { simulationOf } from './heard'
  import HeardSheet from './HeardSheet.svelte'
  import { RoomReel } from './roomReel.svelte'
  import { sayHeard } from './say'
  import '../bench.css'

  /**
   * Replays the last few minutes of this tab's room. The user can continue from any moment in a
   * simulation.
   */
  const { session, router } = useApp()

  /** How often new messages are fetched while playback is at the end of the recording. */
  const NEW_EVERY_MS = 1000

  const reel = new RoomReel(
    since => session.tab.ask(api => api.past(since)),
    () => {
      const { agents, status, rules } = session.node
      return { agents, ownKey: status!.publicKey, rules: { ...rules, intervalMs: status!.room.blockIntervalMs } }
    }
  )
  let stepBy = $state<StepBy>('moment')
  const { heard } = labText
  const isFull = $derived(session.live && session.node.status?.role !== 'light')
  const said = $derived(reel.room === null || reel.moment === null ? null : sayHeard(reel.room, reel.moment))

  $effect(() => {
    if (isFull) untrack(() => void reel.refresh())
  })
  onMount(() => {
    const timer = setInterval(() => {
      if (isFull && document.visibilityState === 'visible' && (reel.room === null || reel.isAtEnd || reel.room.stories.length === 0)) void reel.refresh()
    }, NEW_EVERY_MS)
    return () => clearInterval(timer)
  })
  $effect(() => playing(reel))

  const hrefOf = (acts: (at: number) => Act[] = () => []): string | null => {
    if (reel.room === null) return null
    const { at } = simulationOf(reel.room, reel.at)
    const query = queryOf(simulationOf(reel.room, reel.at, acts(at)))
    return query === null ? null : `#/lab?${query}`
  }
  const away = $derived(reel.room === null ? [] : reel.room.members.flatMap(({ name }, node) => (reel.moment!.seats[node]!.isOut ? [name] : [])))

  function cut(left: number[]) {
    const href = hrefOf(at => [{ do: 'split', left, at, until: null }])
    if (href !== null) router.go(href)
  }
</script>

<svelte:window onkeydowncapture={event => windByKey(event, session.settings.shortcuts, reel, stepBy)} />

<header class="lab-head">
  <div>
    <h1 tabindex="-1" aria-live={reel.isPlaying ? 'off' : 'polite'}>{said?.head ?? heard.title}</h1>
    <p class="muted">
      {#if reel.room !== null}<time>{clockTime(reel.room.beganAt + reel.at)}</time>{#if said?.note}&nbsp;·{/if}{/if}
      {said?.note ?? ''}
    </p>
  </div>
  <div class="actions">
    <a class="button" href="#/chain">{heard.chain}</a>
    <a class="button" href="#/lab">{labText.lab}</a>
  </div>
</header>

{#if !isFull}
  <section class="card stack"><NodeNeeded needsNode={heard.needsNode} needsFull={heard.needsFull} /></section>
{:else if reel.failure !== null}<p class="card" role="alert">{reel.failure}</p>
{:else if reel.room === null || reel.moment === null || said === null}<p class="card" role="status">{heard.loading}</p>
{:else}
  <Faces places={reel.room.members.map(({ place }) => place)}>
    <div class="lab-table">
      <Stage lab={reel} {said} heardBy={reel.room.me} after={heard.next} oncut={cut} />
      {#if reel.chosen !== null}
        {@const node = 'node' in reel.chosen ? reel.chosen.node : reel.chosen.message.from}
        <HeardSheet {reel} {node} without={node === reel.room.me ? null : hrefOf(at => [{ do: 'off', node, at, until: null }])} />
      {/if}
    </div>
    <TimeSlider lab={reel} says={said.head} />
  </Faces>
  <Deck {reel} bind:stepBy>
    <button class="button" type="button" disabled={reel.isAtEnd} onclick={() => reel.toEnd()}>{heard.now}</button>
    {#if hrefOf() !== null}<a class="button" href={hrefOf()}>{heard.goOn}</a>{/if}
  </Deck>
  <Strip
    trace={reel.room.trace}
    told={reel.told}
    acts={reel.script.acts}
    at={reel.at}
    label={heard.minutes}
    says={said.head}
    timeOf={time => clockTime(reel.room!.beganAt + time)}
    ongo={time => {
      reel.isPlaying = false
      reel.goTo(time)
    }}
  />
  <p class="muted small">{heard.goOnNote(away)}</p>
  <p class="muted small">{heard.known(reel.room.members[reel.room.me]!.name, reel.room.trace.length)}</p>
{/if}

<style>
  .lab-table {
    --below: 4.5rem;
  }
  /*
   * On narrow screens, reserve no extra space below the diagram, because the playback buttons take
   * priority.
   */
  @media (max-width: 719px) {
    .lab-table {
      --below: 0rem;
    }
  }
</style>
