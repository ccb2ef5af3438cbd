<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import type { AsWrittenReport } from '../../../bridge/api'
  import { messageOf } from '../../../bridge/failure'
  import { labText } from '../../i18n/lab'
  import type { Session } from '../../state/session.svelte'
  import Segments from '../../components/Segments.svelte'
  import Table from '../../components/Table.svelte'
  import { differenceOf } from '../compare'
  import { windByKey } from '../keys'
  import { playing, Reel, type StepBy } from '../reel.svelte'
  import { sayMoment } from '../say'
  import Deck from '../Deck.svelte'
  import Stage from '../Stage.svelte'
  import Strip from '../Strip.svelte'
  import TimeSlider from '../TimeSlider.svelte'
  import { Trace } from '../trace'
  import { Anew } from './anew'
  import '../bench.css'

  /**
   * Simulates a flawed rule and its sound counterpart with the same seed. The user can rewind both
   * runs but cannot add faults. If `id` is null, it lists the rules. If `seed` is null, it uses a
   * seed that is known to show the flaw.
   */
  let { session, id, seed }: { session: Session; id: string | null; seed: number | null } = $props()
  const { written: text } = labText

  type Side = 'written' | 'sound'
  const SIDES: readonly Side[] = ['written', 'sound']

  const reel = new Reel()
  const connection = untrack(() => (id === null ? null : session.backend.openSim()))
  onDestroy(() => connection?.close())
  let report = $state.raw<AsWrittenReport | null>(null)
  let traces = $state.raw<Record<Side, Trace> | null>(null)
  let failure = $state<string | null>(null)
  let side = $state<Side>('written')
  let stepBy = $state<StepBy>('moment')

  async function play(asWritten: string) {
    try {
      const result = await connection!.api.asWritten({ asWritten, told: true, ...(seed !== null && { seed }) })
      if (!result.ok) {
        failure = result.message
        return
      }
      report = result.value
      const traceOf = ({ room, piece }: NonNullable<AsWrittenReport['runs']>[Side]) => {
        const trace = new Trace(room, -1)
        trace.add(piece)
        return trace
      }
      traces = { written: traceOf(report.runs!.written), sound: traceOf(report.runs!.sound) }
      reel.script = { family: '', mode: null, seed: report.seed, nodes: traces.written.nodes, acts: [] }
      show('written')
      reel.goTo(faultAt)
    } catch (error) {
      failure = messageOf(error)
    }
  }
  untrack(() => (id === null ? undefined : void play(id)))

  function show(which: Side) {
    const { at } = reel
    side = which
    reel.chosen = null
    reel.trace = traces![which]
    reel.told++
    reel.goTo(at)
  }

  /** The running search for another seed that shows the same flaw, or null. */
  let anew = $state.raw<Anew | null>(null)
  let tried = $state(0)
  async function look(rule: string) {
    const looking = new Anew(connection!.api, rule)
    anew = looking
    tried = 0
    try {
      const found = await looking.run(count => (tried = count))
      if (found !== null && looking.isOn) location.hash = `#/lab/rule/${rule}/${found}`
    } catch (error) {
      failure = messageOf(error)
    }
    anew = null
  }
  onDestroy(() => {
    if (anew !== null) anew.isOn = false
  })

  /**
   * The time of the invariant violation or, if there is none, the time at which the two runs
   * diverge.
   */
  const faultAt = $derived(traces === null ? 0 : (traces.written.broken?.at ?? differenceOf(traces.sound, traces.written)?.firstAt ?? 0))
  const said = $derived.by(() => {
    if (reel.trace === null || reel.moment === null) return null
    const { broken } = reel.trace
    const moment = sayMoment(reel.trace, reel.script, reel.moment)
    return broken !== null && reel.at >= broken.at ? { ...moment, note: text.forkNote } : moment
  })
  $effect(() => playing(reel))
</script>

<svelte:window onkeydowncapture={event => windByKey(event, session.settings.shortcuts, reel, stepBy)} />

<header class="lab-head">
  <div>
    <h1 tabindex="-1" aria-live={reel.isPlaying ? 'off' : 'polite'}>{said?.head ?? (id === null ? text.heading : (text.names[id] ?? text.heading))}</h1>
    <p class="muted">{said?.note ?? (id === null ? text.lead : '')}</p>
  </div>
  <div class="actions">
    {#if id !== null}<a class="button" href="#/lab/rules">{text.back}</a>{/if}
    <a class="button" href="#/lab">{labText.lab}</a>
  </div>
</header>

{#if id === null}
  <ol>
    {#each Object.entries(text.names) as [rule, name] (rule)}<li><a class="card" href="#/lab/rule/{rule}">{name}</a></li>{/each}
  </ol>
{:else if failure !== null}<p class="card" role="alert">{failure}</p>
{:else if report === null || traces === null || said === null}<p class="card" role="status">{text.playing}</p>
{:else}
  <div class="flow">
    <b>{text.names[id]}</b>
    <Segments label={text.sides} options={SIDES.map(each => [each, text[each]] as const)} bind:value={() => side, show} />
  </div>
  <div class="lab-table">
    <Stage lab={reel} {said} after={labText.heard.next} />
  </div>
  <TimeSlider lab={reel} says={said.head} />
  <Deck {reel} bind:stepBy>
    <button class="button" type="button" onclick={() => (show('written'), reel.goTo(faultAt))}>{text.fault}</button>
  </Deck>
  {#each SIDES as each (each)}
    <section aria-label={text[each]}>
      <p><b>{text[each]}:</b> {each === 'written' ? report.seedRule : report.soundRule}</p>
      <Strip
        trace={traces[each]}
        told={reel.told}
        at={reel.at}
        label="{labText.slider}: {text[each]}"
        says={side === each ? said.head : ''}
        timeOf={labText.time}
        ongo={time => {
          reel.isPlaying = false
          if (side !== each) show(each)
          reel.goTo(time)
        }}
      />
    </section>
  {/each}
  <div class="flow">
    {#if anew === null}<button class="button" type="button" onclick={() => look(id)}>{text.anew}</button>
    {:else}<button class="button" type="button" onclick={() => (anew!.isOn = false)}>{labText.search.stop}</button>{/if}
    <span class="small" role="status">{anew === null ? text.run(report.seed) : text.tried(tried)}</span>
  </div>
  <section class="card stack wide">
    <p>{report.seen}</p>
    <Table label={text.figure} columns={[text.figure, text.written, text.sound]}>
      {#each report.figures as { label, written, sound } (label)}<tr><th scope="row">{label}</th><td>{written}</td><td>{sound}</td></tr>{/each}
    </Table>
  </section>
{/if}

<style>
  .lab-table {
    --below: 9rem;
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
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(22rem, 100%), 1fr));
    gap: var(--gap-3);
    padding: 0;
    list-style: none;
  }
  li a {
    display: grid;
    align-content: center;
    min-height: var(--target);
    color: var(--text);
    font-weight: 650;
    text-decoration: none;
  }
  th {
    white-space: normal;
  }
</style>
