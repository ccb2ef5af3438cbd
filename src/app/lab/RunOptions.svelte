<script lang="ts">
  import { MAX_LAB_NODES, MIN_LAB_NODES } from '#shared/lab/lab'
  import { labText } from '../i18n/lab/lab'
  import FamilyChoice from '../ui/FamilyChoice.svelte'
  import { familyText } from '../ui/familyText'
  import { faultsForNodeCount } from './faults'
  import type { Lab } from './labState.svelte'
  import type { BackgroundSearch } from './search/backgroundSearch.svelte'
  import FaultSearchPanel from './search/FaultSearchPanel.svelte'

  /** The settings of a run (its rules, size and seed), the rules editor and the fault search. */
  let { lab, search, onwriterules }: { lab: Lab; search: BackgroundSearch; onwriterules: () => void } = $props()

  const trace = $derived(lab.trace!)

  /** Changes the number of nodes and drops the faults that refer to removed nodes. */
  const resize = (nodes: number) =>
    lab.open({ ...lab.script, nodes, acts: faultsForNodeCount(lab.script.acts, nodes) }, lab.at)
  const reseed = () => lab.open({ ...lab.script, seed: crypto.getRandomValues(new Uint32Array(1))[0]! }, lab.at)
</script>

<section
  class="lab-options card stack wide"
  aria-label={labText.settings}
  {@attach card => card.scrollIntoView({ block: 'nearest' })}
>
  <FamilyChoice
    families={trace.room.families}
    rules={trace.room.rules}
    onchoose={({ family, mode }) => void lab.open({ ...lab.script, family, mode }, lab.at)}
  />
  <p>{lab.script.own?.isRule ? labText.own.yoursNote : familyText(trace.room.rules).rule}</p>
  <div class="flow">
    <label class="flow">
      {labText.nodes}
      <input
        type="number"
        min={MIN_LAB_NODES}
        max={MAX_LAB_NODES}
        value={lab.script.nodes}
        onchange={event => void resize(Number(event.currentTarget.value))}
      />
    </label>
    <button class="button" type="button" onclick={reseed}>{labText.newSeed}</button>
    <button class="button" type="button" onclick={onwriterules}>{labText.own.write}</button>
  </div>
  <FaultSearchPanel {lab} {search} isOpen />
  <p class="muted small">{labText.digest}: <b>{(void lab.version, trace.fingerprint)}</b>. {labText.digestNote}</p>
</section>

<style>
  section {
    scroll-margin-bottom: var(--bottom-bar);
  }
  input {
    width: 5rem;
  }
</style>
