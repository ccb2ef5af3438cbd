<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import type { FamilyRules } from '../../bridge/views'
  import type { LabScript } from '../../bridge/lab'
  import { LEAST_NODES, MOST_NODES } from '../../bridge/lab'
  import { linkOf, queryOf } from '../../bridge/labLink'
  import { t } from '../i18n'
  import { labText } from '../i18n/lab'
  import { levelText } from '../i18n/levels'
  import { familyName, familyText, modeName, rulesName } from '../logic/families'
  import type { Session } from '../state/session.svelte'
  import CopyButton from '../components/CopyButton.svelte'
  import FamilyChoice from '../components/FamilyChoice.svelte'
  import Segments from '../components/Segments.svelte'
  import Acts from './Acts.svelte'
  import Deck from './Deck.svelte'
  import { actsAmong, ended } from './deeds'
  import { Done } from './done.svelte'
  import { Hunt } from './hunt.svelte'
  import { isForPicture, isTyping, onLabKey } from './keys'
  import { Lab } from './labState.svelte'
  import Ask from './levels/Ask.svelte'
  import Coach from './levels/Coach.svelte'
  import type { Verdict } from './levels/judges'
  import { JUDGED_MS, LEVELS, LEVELS_KEY, movesIn, type Level } from './levels/levels'
  import MessageSheet from './MessageSheet.svelte'
  import { splitAt } from './moment'
  import NodeSheet from './NodeSheet.svelte'
  import { playing, type StepBy } from './reel.svelte'
  import Rows from './Rows.svelte'
  import { sayMoment } from './say'
  import { everyFamily, others, withoutRule, type Beside } from './sideBySide'
  import SearchPanel from './SearchPanel.svelte'
  import Stage from './Stage.svelte'
  import type { Trace } from './trace'
  import TimeSlider from './TimeSlider.svelte'
  import WhatIf from './WhatIf.svelte'
  import './bench.css'

  /**
   * The lab's main view: the diagram of one run, its playback controls and the tools for injecting
   * faults. With a `level`, it starts from that level's run and checks its goal.
   */
  let { session, query, level }: { session: Session; query: string; level: Level | null } = $props()

  const FIRST: LabScript = { family: 'midnight', mode: 'lowestHash', nodes: 5, seed: 7, acts: [] }
  /**
   * The run opens while the votes for block 3 are in flight, so the first frame shows some
   * activity.
   */
  const FIRST_AT = 6120

  const hunt = new Hunt(() => session.backend.openSim())
  let stepBy = $state<StepBy>('moment')
  let shows = $state<'run' | 'both' | 'rules'>('run')
  let beside = $state.raw<readonly Beside[]>([])
  let isMore = $state(false)
  /** The source code of the user's custom rules, as it currently reads in the editor. */
  let words = $state('')
  let isWriting = $state(false)

  // The URL is read only once. The parent recreates this component when the URL changes.
  const linked = untrack(() => (query === '' ? null : linkOf(query)))
  const isBadLink = untrack(() => query !== '' && linked === null)
  const goal = untrack(() => level)
  const lab = new Lab(
    untrack(() => session.backend.openSim()),
    linked?.cast,
    goal === null ? undefined : JUDGED_MS
  )
  const begin = { script: goal?.script ?? FIRST, at: goal?.at ?? FIRST_AT }

  /** The trace of the unmodified run, which level checks use for comparison. */
  let base = $state.raw<Trace | null>(null)
  let guess = $state<number | null>(null)
  const solved =
    goal === null
      ? null
      : new Done(
          LEVELS_KEY,
          LEVELS.map(({ name }) => name)
        )

  async function open() {
    // A link from another build may name a family that this build lacks. In that case, show the
    // default run and keep the error message.
    if (linked !== null && goal === null) await lab.open(linked.script, linked.at)
    if (lab.trace !== null) return
    const why = lab.failure
    await lab.open(begin.script, begin.at)
    base = lab.trace
    if (linked !== null && goal !== null) await lab.open(linked.script, linked.at)
    lab.failure ??= why
  }
  void open()
  untrack(() => {
    words = linked?.script.own?.text ?? ''
    isWriting = words !== ''
  })
  // Pause the start screen's demo simulation, which is not visible while the lab is open.
  untrack(() => {
    if (!session.live) void session.simulation.setVisible(false)
  })
  onDestroy(() => {
    lab.close()
    hunt.stop()
    if (!session.live) void session.simulation.setVisible(true)
  })

  // ---------------------------------------------------------------------------------------- levels

  const ask = $derived(goal === null || goal.answer === null || guess !== null ? undefined : levelText.asks[goal.name])
  const moves = $derived(goal === null || lab.script === null ? 0 : movesIn(goal.script.acts, lab.script.acts))
  const verdict = $derived.by((): Verdict | null => {
    if (goal === null || base === null || lab.told === 0) return null
    const node = lab.chosen !== null && 'node' in lab.chosen ? lab.chosen.node : null
    return goal.judge({ trace: lab.trace!, script: lab.played!, base, at: lab.at, node, families: goal.comparesRules ? beside : null })
  })
  $effect(() => {
    if (goal !== null && verdict?.isSolved === true && ask === undefined && (goal.most === null || moves <= goal.most)) solved?.add(goal.name, moves)
  })
  // Levels that compare rules run the same script under every other family.
  $effect(() => {
    if (goal?.comparesRules !== true || lab.script === null) return
    void lab.script
    untrack(() => void compare(everyFamily(lab.script, families)))
  })

  const said = $derived(lab.trace === null || lab.moment === null ? null : sayMoment(lab.trace, lab.script, lab.moment))
  const tear = $derived(lab.trace === null ? null : splitAt(lab.script, lab.at))
  const rules = $derived<FamilyRules>(lab.trace?.room.rules ?? { family: FIRST.family, mode: FIRST.mode! })
  const families = $derived(lab.trace?.room.families ?? [])

  const link = () => {
    const query = queryOf({ script: lab.script, at: lab.at, ...(lab.cast === null ? {} : { cast: lab.cast }) })
    return query === null ? null : `${location.origin}${location.pathname}#/lab${goal === null ? '' : `/level/${goal.number}`}?${query}`
  }

  $effect(() => playing(lab))

  const add = (left: number[]) => lab.act([...lab.script.acts, { do: 'split', left, at: lab.at, until: null }])
  const halves = () => add(Array.from({ length: Math.floor(lab.trace!.nodes / 2) }, (_, node) => node))
  const join = () => lab.act(ended(lab.script.acts, tear!, lab.at))

  /** Changes the number of nodes and drops the faults that refer to removed nodes. */
  const resize = (nodes: number) => lab.open({ ...lab.script, nodes, acts: actsAmong(lab.script.acts, nodes) }, lab.at)

  /** Numbers the comparisons, so that results from a superseded one are ignored. */
  let comparison = 0
  async function compare(choices: Parameters<typeof others>[1]) {
    const run = ++comparison
    await others(lab, choices, rows => {
      if (run === comparison) beside = rows
    })
  }
  let sides = $state<'families' | 'modes'>('families')
  const modes = $derived(families.find(({ name }) => name === rules.family)?.modes ?? [])
  async function compareRules(which: 'families' | 'modes' = 'families') {
    shows = 'rules'
    sides = which
    lab.isPlaying = false
    const choices = which === 'modes' ? modes.map(mode => ({ family: rules.family, mode, ...withoutRule(lab.script) })) : everyFamily(lab.script, families)
    await compare(choices)
  }
  const rows = $derived.by(() => {
    void lab.told
    if (shows === 'both' && lab.before !== null)
      return [
        { name: labText.whatIf.was, note: '', ...lab.before },
        { name: labText.whatIf.now, note: '', script: lab.script, trace: lab.trace }
      ]
    return beside.map(row => {
      const by = { family: row.script.family, mode: row.script.mode ?? '' }
      if (row.script.own?.isRule === true) return { ...row, name: labText.own.yours, note: labText.own.yoursNote }
      return { ...row, name: sides === 'modes' ? modeName(by) : familyName(by.family), note: familyText(by).rule }
    })
  })

  function onkey(event: KeyboardEvent) {
    const isUndo = (event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'z'
    if (isUndo && !event.defaultPrevented && !isTyping(event)) {
      event.preventDefault()
      void (event.shiftKey ? lab.redo() : lab.undo())
      return
    }
    if (shows !== 'run' || ask !== undefined || !isForPicture(event, session.settings.shortcuts)) return
    if (onLabKey(lab, event.key, stepBy)) event.preventDefault()
  }
</script>

<svelte:window onkeydowncapture={onkey} />

<header class="lab-head">
  {#if goal !== null && shows === 'run'}
    <div>
      <h1 tabindex="-1">{levelText.titles[goal.name][1]}</h1>
      <p class="muted" aria-live={lab.isPlaying ? 'off' : 'polite'}>{said?.head ?? labText.loading}</p>
    </div>
    {#if verdict !== null && ask === undefined}<Coach level={goal} {verdict} {moves} {guess} />{/if}
  {:else}
    <div class={{ fixed: shows !== 'run' }}>
      <h1 tabindex="-1" aria-live={lab.isPlaying ? 'off' : 'polite'}>
        {shows === 'run' ? (said?.head ?? labText.loading) : labText.rows[shows === 'both' ? 'both' : 'heading']}
      </h1>
      <p class="muted">{shows === 'run' ? (said?.note ?? '') : labText.rows[shows === 'both' ? 'bothLead' : 'lead']}</p>
    </div>
    <div class="actions">
      {#if shows === 'run'}
        {#if session.full}<a class="button" href="#/lab/room">{labText.heard.link}</a>{/if}
        <a class="button" href="#/lab/lessons">{labText.lessons}</a>
        <a class="button" href="#/lab/levels">{labText.levels}</a>
        <button class="button" type="button" onclick={() => compareRules()}>{labText.compare}</button>
        <button class="button" type="button" aria-expanded={isMore} onclick={() => (isMore = !isMore)}
          >{labText.rules(lab.script?.own?.isRule ? labText.own.yours : rulesName(rules, families))}</button
        >
      {:else}
        {#if shows === 'rules'}<a class="button" href="#/lab/rules">{labText.written.link}</a>{/if}
        <button class="button primary" type="button" onclick={() => (shows = 'run')}>{labText.rows.back}</button>
      {/if}
    </div>
  {/if}
</header>

{#if isBadLink}<p class="card" role="status">{labText.notARun}</p>{/if}
{#if lab.failure !== null}<p class="card" role="alert">{lab.trace === null ? labText.failed(lab.failure) : labText.instead(lab.failure)}</p>{/if}

{#if (isMore || goal?.chapter === 'design') && shows === 'run'}
  <section class="card stack wide" aria-label={labText.rules('')}>
    <FamilyChoice {families} {rules} onchoose={({ family, mode }) => void lab.open({ ...lab.script, family, mode }, lab.at)} />
    <div class="flow">
      <label class="flow"
        >{labText.nodes}
        <input
          class="nodes"
          type="number"
          min={LEAST_NODES}
          max={MOST_NODES}
          value={lab.script?.nodes ?? FIRST.nodes}
          onchange={event => void resize(Number(event.currentTarget.value))}
        /></label
      >
      <button class="button" type="button" onclick={() => void lab.open({ ...lab.script, seed: crypto.getRandomValues(new Uint32Array(1))[0]! }, lab.at)}
        >{labText.newLuck}</button
      >
      {#if goal === null}<button class="button" type="button" onclick={() => (isWriting = true)}>{labText.own.write}</button>{/if}
      <a class="button" href="#/experiment">{labText.practice}</a>
    </div>
    {#if goal === null && lab.trace}<SearchPanel {lab} {hunt} isOpen />{/if}
    {#if lab.trace}<p class="muted small">{labText.digest}: <b>{(void lab.told, lab.trace.words)}</b>. {labText.digestNote}</p>{/if}
  </section>
{/if}

{#if !isMore && shows === 'run'}<SearchPanel {lab} {hunt} isOpen={false} />{/if}

{#if shows === 'rules' && modes.length > 1}
  <div>
    <Segments
      label={labText.rows.which}
      options={[
        ['families', labText.rows.families],
        ['modes', labText.rows.modes(familyName(rules.family))]
      ]}
      bind:value={() => sides, which => void compareRules(which)}
    />
  </div>
{/if}
{#if shows !== 'run'}
  <Rows
    runs={rows}
    at={lab.at}
    ongo={time => lab.goTo(time)}
    onopen={shows === 'both'
      ? null
      : script => {
          shows = 'run'
          void lab.open(script, lab.at)
        }}
  />
{:else if lab.trace !== null && lab.moment !== null && said !== null}
  <div class="lab-table">
    <Stage {lab} {said} isBlind={ask !== undefined} oncut={left => void add(left)} />
    {#if ask !== undefined}<Ask {ask} onanswer={answer => (guess = answer)} />
    {:else if lab.chosen !== null}
      {#if 'node' in lab.chosen}<NodeSheet {lab} node={lab.chosen.node} />{:else}<MessageSheet {lab} message={lab.chosen.message} />{/if}
    {:else if isWriting}
      {#await import('./own/OwnPanel.svelte') then { default: CustomRulesPanel }}
        <CustomRulesPanel {lab} bind:words onclose={() => (isWriting = false)} oncompare={() => void compareRules()} />
      {:catch}
        <div class="sheet stack">
          <p role="alert">{labText.own.missing}</p>
          <button class="button" type="button" onclick={() => (isWriting = false)}>{t.close}</button>
        </div>
      {/await}
    {/if}
  </div>
  <TimeSlider {lab} says={said.head} isBlind={ask !== undefined} />
  <Deck reel={lab} bind:stepBy inert={ask !== undefined}>
    {#if tear}<button class="button" type="button" onclick={join}>{labText.join}</button>
    {:else}<button class="button" type="button" onclick={halves}>{labText.split}</button>{/if}
    {#if lab.canUndo}<button class="button" type="button" onclick={() => lab.undo()}>{labText.undo}</button>{/if}
    {#if lab.canRedo}<button class="button" type="button" onclick={() => lab.redo()}>{labText.redo}</button>{/if}
    {#if link() !== null}
      <CopyButton text={() => link()!} what={labText.theLink} label={labText.copyLink} />
      {#if lab.cast !== null}<p class="muted small">{labText.namesInLink}</p>{/if}
    {:else}<p class="muted small">
        {lab.script.own === undefined ? labText.tooLong : labText.own.tooLong}
      </p>{/if}
  </Deck>
  {#if (lab.script.acts.length > 0 && !(goal?.isHidden === true && moves === 0)) || lab.before !== null}
    <div class="done">
      <Acts {lab} hidden={goal?.isHidden === true ? goal.script.acts : []} />
      {#if lab.before !== null}<WhatIf {lab} onboth={() => (shows = 'both')} />{/if}
    </div>
  {:else}<p class="muted">{labText.hint}</p>{/if}
{/if}

<style>
  .nodes {
    width: 5rem;
  }
  .done {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-start;
    gap: var(--gap-2) var(--gap-5);
  }
</style>
