<script lang="ts">
  import { DEFAULT_PACE_MS, MIN_PACE_MS } from '#shared/lab/lab'
  import { MAX_HASH_POWER, MIN_CHAIN_PACE_MS } from '#shared/lab/longestChain'
  import { labText } from '#app/i18n/lab/lab'
  import { chainText } from '#app/i18n/lab/longestChain'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { faultsForNodeCount } from '../faults.ts'
  import NodeCountField from '../NodeCountField.svelte'
  import type { ChainLab } from './chainLab.svelte.ts'
  import { powerShares } from './chainStats.ts'

  /** The settings of a run: its block interval, its size, its seed and each node's hash power. */
  let { lab }: { lab: ChainLab } = $props()

  const { options: text } = chainText
  /** The mean block intervals on offer, in ms. */
  const PACES_MS = [MIN_CHAIN_PACE_MS, 500, 1000, 2000, 5000, 10_000]
  /** The weight of a node whose hash power has not been set. It can grow fivefold. */
  const DEFAULT_POWER = 20

  const { script } = $derived(lab)
  const pace = $derived(script.pace ?? DEFAULT_PACE_MS)
  const paces = $derived(
    [...new Set([...PACES_MS, pace])].filter(ms => !lab.withBft || ms >= MIN_PACE_MS).sort((a, b) => a - b)
  )
  const powerFor = (nodes: number) => Array.from({ length: nodes }, (_, node) => script.power?.[node] ?? DEFAULT_POWER)
  /** The weights on the sliders. They run ahead of the script while a slider is being dragged. */
  let power = $derived(powerFor(lab.trace!.names.length))
  const shares = $derived(powerShares({ ...script, power }))

  /** Keeps the faults and the current time at the same number of block intervals from the start. */
  async function setPace(next: number) {
    const scale = (ms: number) => Math.round((ms * next) / pace)
    const acts = script.acts.map(act => ({
      ...act,
      ...('at' in act ? { at: scale(act.at) } : {}),
      ...('until' in act && act.until !== null ? { until: scale(act.until) } : {})
    }))
    await lab.change({ ...script, pace: next, acts }, scale(lab.at))
  }

  async function resize(nodes: number) {
    const acts = faultsForNodeCount(script.acts, nodes)
    await lab.change({ ...script, nodes, acts, ...(script.power === undefined ? {} : { power: powerFor(nodes) }) })
  }

  function makeEqual() {
    const { power: _, ...rest } = script
    void lab.change(rest)
  }
  const reseed = () => lab.change({ ...script, seed: crypto.getRandomValues(new Uint32Array(1))[0]! })
</script>

<section class="lab-options card stack wide" aria-label={chainText.settings}>
  <div class="flow top">
    <label class="flow">
      {text.pace}
      <select value={pace} onchange={event => setPace(Number(event.currentTarget.value))}>
        {#each paces as ms (ms)}<option value={ms}>{chainText.seconds(ms)}</option>{/each}
      </select>
    </label>
    <NodeCountField nodes={script.nodes} onresize={resize} />
    <button class="button" type="button" onclick={reseed}>{labText.newSeed}</button>
    {#if script.power !== undefined}<button class="button" type="button" onclick={makeEqual}>{text.equal}</button>{/if}
  </div>
  <fieldset>
    <legend><b>{text.power}</b></legend>
    <div class="powers">
      {#each lab.trace!.names as name, node (node)}
        <label>
          <span><Avatar publicKey={String(node)} /> {name} <b>{chainText.percent(shares[node] || 0)}</b></span>
          <input
            type="range"
            min="0"
            max={MAX_HASH_POWER}
            value={power[node]}
            aria-label={text.powerOf(name)}
            aria-valuetext={chainText.percent(shares[node] || 0)}
            oninput={event => (power = power.with(node, Number(event.currentTarget.value)))}
            onchange={() => lab.change({ ...script, power })}
          />
        </label>
      {/each}
    </div>
  </fieldset>
  <p class="muted small">
    {#if lab.withBft}
      {text.bftVotes}
    {:else}
      {labText.digest}: {#if lab.isSimulating}{labText.digestPending}{:else}<b>{lab.runs!.fingerprint}</b>{/if}.
      {labText.digestNote}
    {/if}
  </p>
</section>

<style>
  .top {
    column-gap: var(--gap-4);
  }
  select {
    width: 6rem;
  }
  .powers {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(9rem, 1fr));
    column-gap: var(--gap-4);
  }
  input[type='range'] {
    display: block;
    margin: 0;
    padding: 0;
    accent-color: var(--accent);
  }
</style>
