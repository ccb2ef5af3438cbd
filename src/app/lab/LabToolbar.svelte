<script lang="ts">
  import type { Snippet } from 'svelte'
  import { MIN_PACE_MS } from '#shared/lab/lab'
  import { MAX_ADDRESS_LENGTH } from '#shared/lab/labLink'
  import { formatChainLink, type SharedScript } from '#shared/lab/longestChainLink'
  import { labText } from '../i18n/lab/lab.ts'
  import { useApp } from '../session/appContext.ts'
  import SegmentedControl from '../ui/SegmentedControl.svelte'
  import type { Lab } from './labState.svelte.ts'
  import { examplePartition } from './longestChain/exampleRuns.ts'
  import ShareButtons from './ShareButtons.svelte'

  type Protocol = keyof typeof labText.protocols

  /**
   * Chooses what is simulated, and shares the run. `children` adds the protocol's own settings.
   * `hash` is the run's address, or null if the run does not fit into a link.
   */
  let {
    lab,
    protocol,
    hash,
    children
  }: {
    lab: Pick<Lab, 'at' | 'cast'> & { script: SharedScript }
    protocol: Protocol
    hash: string | null
    children: Snippet
  } = $props()
  const { router, session } = useApp()

  const PATHS: Record<Protocol, string> = {
    bft: '#/lab',
    chain: '#/lab/longest-chain',
    both: '#/lab/longest-chain/both'
  }

  /** Opens the current seed, nodes, faults and time under another protocol, or under both. */
  function switchTo(next: Protocol) {
    const { script, at, cast } = lab
    // BFT needs more time per block than longest chain does.
    const isTooFast = next !== 'chain' && script.pace !== undefined && script.pace < MIN_PACE_MS
    const paced = isTooFast ? { ...script, pace: MIN_PACE_MS } : script
    // Without a fault, a comparison has little to show.
    const run = next === 'both' && script.acts.length === 0 ? examplePartition(paced) : { script: paced, at }
    const query = formatChainLink({ ...run, ...(cast === null ? {} : { cast }) }, MAX_ADDRESS_LENGTH)
    router.go(query === null ? PATHS[next] : `${PATHS[next]}?${query}`)
  }
</script>

<div class="lab-toolbar flow">
  <SegmentedControl
    label={labText.protocol}
    options={Object.entries(labText.protocols) as [Protocol, string][]}
    bind:value={() => protocol, switchTo}
  />
  {@render children()}
  <div class="share flow">
    {#if protocol === 'bft' && session.full}<a class="button" href="#/lab/room">{labText.recorded.link}</a>{/if}
    {#if hash !== null}<ShareButtons {hash} />{/if}
  </div>
  {#if hash === null}
    <p class="muted small">{lab.script.own === undefined ? labText.tooLong : labText.own.tooLong}</p>
  {:else if lab.cast !== null}
    <p class="muted small">{labText.namesInLink}</p>
  {/if}
</div>

<style>
  .lab-toolbar {
    row-gap: var(--gap-1);
    font-size: 0.875rem;
  }
  .share {
    gap: 0;
    margin-inline-start: auto;
  }
  .share > :global(.button) {
    padding-inline: var(--gap-3);
    border-color: transparent;
    background: none;
    color: var(--accent);
  }
  p {
    flex: 1 1 100%;
    max-width: none;
    text-align: end;
  }
  @media (max-width: 719px) {
    .share {
      margin-inline-start: 0;
    }
  }
</style>
