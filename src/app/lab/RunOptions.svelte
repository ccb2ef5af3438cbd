<script lang="ts">
  import { labText } from '../i18n/lab/lab.ts'
  import FamilyChoice from '../ui/FamilyChoice.svelte'
  import { familyText } from '../ui/familyText.ts'
  import { faultsForNodeCount } from './faults.ts'
  import type { Lab } from './labState.svelte.ts'
  import NodeCountField from './NodeCountField.svelte'
  import type { BackgroundSearch } from './search/backgroundSearch.svelte.ts'
  import FaultSearchPanel from './search/FaultSearchPanel.svelte'

  /** The settings of a run (its rules, size and seed), the rules editor and the fault search. */
  let {
    lab,
    search,
    onwriterules,
    onrestart
  }: { lab: Lab; search: BackgroundSearch; onwriterules: () => void; onrestart: () => void } = $props()

  const trace = $derived(lab.trace!)

  const resize = (nodes: number) =>
    lab.change({ ...lab.script, nodes, acts: faultsForNodeCount(lab.script.acts, nodes) })
  const reseed = () => lab.change({ ...lab.script, seed: crypto.getRandomValues(new Uint32Array(1))[0]! })
</script>

<section
  class="lab-options card stack wide"
  aria-label={labText.settings}
  {@attach card => card.scrollIntoView({ block: 'nearest' })}
>
  <FamilyChoice
    families={trace.room.families}
    rules={trace.room.rules}
    onchoose={({ family, mode }) => void lab.change({ ...lab.script, family, mode })}
  />
  <p>{lab.script.own?.isRule ? labText.own.yoursNote : familyText(trace.room.rules).rule}</p>
  <div class="flow">
    <NodeCountField nodes={lab.script.nodes} onresize={resize} />
    <button class="button" type="button" onclick={reseed}>{labText.newSeed}</button>
    <button class="button" type="button" onclick={onwriterules}>{labText.own.write}</button>
    <button class="button" type="button" onclick={onrestart}>{labText.newRun}</button>
  </div>
  <FaultSearchPanel {lab} {search} isOpen />
  <p class="muted small">
    {labText.digest}:
    {#if lab.isSimulating}{labText.digestPending}{:else}<b>{(void lab.version, trace.fingerprint)}</b>{/if}.
    {labText.digestNote}
    {#if lab.script.rulesVersion !== undefined}{labText.olderRules(lab.script.rulesVersion)}{/if}
  </p>
</section>

<style>
  section {
    scroll-margin-bottom: var(--bottom-bar);
  }
</style>
