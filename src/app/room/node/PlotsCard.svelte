<script lang="ts">
  import type { SpaceView, SpaceCommand } from '#shared/space'
  import { spaceText } from '../../i18n/node/plots.ts'
  import { useApp } from '../../session/appContext.ts'
  import Bar from '../../ui/Bar.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'

  /**
   * Lets the user create, verify and remove this device's proof-of-space plots, and shows how this
   * room's rules use them.
   */
  const { session, announcer } = useApp()
  /**
   * How often the plot status is polled. Polling is faster while a plot is being created or
   * verified.
   */
  const POLL_INTERVAL_MS = { busy: 500, quiet: 4000 }

  let view = $state<SpaceView | null>(null)
  let chosenBytes = $state<number | null>(null)
  const bytes = $derived(chosenBytes ?? view?.sizes.at(-1) ?? 0)
  /** The plot whose removal is waiting for confirmation. */
  let plotToRemove = $state<string | null>(null)
  const next = $derived(session.node.mining?.next_height ?? 0)
  const busy = $derived(view?.plots.some(({ state }) => state === 'making' || state === 'checking') ?? false)

  async function sendCommand(command: SpaceCommand | null): Promise<void> {
    const result = await session.tab.ask(api => api.space(command))
    if (result.ok) view = result.value
    else if (command !== null) announcer.announceNow(spaceText.failed(result.message))
  }
  $effect(() => {
    void sendCommand(null)
    const timer = setInterval(() => void sendCommand(null), busy ? POLL_INTERVAL_MS.busy : POLL_INTERVAL_MS.quiet)
    return () => clearInterval(timer)
  })
  function remove(plot: string): void {
    plotToRemove = null
    void sendCommand({ kind: 'remove', plot })
  }
</script>

<Disclosure id="plots" title={spaceText.heading} summary={view ? spaceText.summary(view) : ''}>
  {#if view !== null}
    <p>{spaceText.lead(view)}</p>
    {#if view.pool !== null}<p>{spaceText.pool(view.pool)}</p>{/if}
    {#if view.place === 'memory'}<p class="caution">{spaceText.memory}</p>{/if}
    {#if spaceText.over(view) !== null}<p class="caution">{spaceText.over(view)}</p>{/if}
    {#each view.missing as leaves, i (i)}<p class="caution">{spaceText.missing(leaves)}</p>{/each}
    {#if view.plots.length === 0}
      <p class="muted">{spaceText.small}</p>
    {:else}
      <ul class="stack wide" aria-label={spaceText.list}>
        {#each view.plots as plot (plot.name)}
          <li>
            <p>
              <strong>{spaceText.name(plot)}</strong> <span class="muted state">{spaceText.state(plot, next)}</span>
            </p>
            {#if plot.state === 'making' || plot.state === 'waiting'}<Bar share={plot.made / plot.parts} />{/if}
            {#if plot.answerMs !== null && plot.computeMs !== null}
              <p class="muted small">
                {spaceText.worth(plot.answerMs, plot.computeMs)}
              </p>
            {/if}
            {#if plot.record !== null}<p class="muted small">{plot.record}</p>{/if}
            {#if plot.repairedParts > 0}<p class="muted small">{spaceText.repaired(plot.repairedParts)}</p>{/if}
            <div class="actions">
              {#if plot.state === 'making'}
                <button class="button" type="button" onclick={() => sendCommand({ kind: 'pause' })}>
                  {spaceText.pause}
                </button>
              {/if}
              {#if plot.state === 'waiting'}
                <button class="button" type="button" onclick={() => sendCommand({ kind: 'resume', plot: plot.name })}>
                  {spaceText.resume}
                </button>
              {/if}
              {#if plotToRemove === plot.name}
                <button class="button danger" type="button" onclick={() => remove(plot.name)}>
                  {spaceText.removeSure}
                </button>
                <button class="button" type="button" onclick={() => (plotToRemove = null)}>{spaceText.keep}</button>
              {:else}
                {#if plot.state === 'whole'}
                  <button class="button" type="button" onclick={() => sendCommand({ kind: 'check', plot: plot.name })}>
                    {spaceText.check}
                  </button>
                {/if}
                <button class="button" type="button" onclick={() => (plotToRemove = plot.name)}>
                  {spaceText.remove}
                </button>
              {/if}
            </div>
          </li>
        {/each}
      </ul>
      {#if view.challenges > 0}
        <p class="muted small">
          {spaceText.counts(view)}
          {view.best.length > 0 ? spaceText.best(view.best) : ''}
        </p>
      {/if}
      {#if view.cardTimes !== null}<p class="muted small">{spaceText.card(view.cardTimes)}</p>{/if}
    {/if}
    <div class="choices">
      <label>
        {spaceText.choose}<select bind:value={() => bytes, size => (chosenBytes = size)}>
          {#each view.sizes as size (size)}<option value={size}>{spaceText.size(size)}</option>{/each}
        </select>
      </label>
      {#if view.cores > 1}
        {const { cores, threads } = $derived(view)}
        <label>
          {spaceText.threads}<select bind:value={() => threads, count => void sendCommand({ kind: 'threads', count })}>
            {#each { length: cores }, i}<option value={i + 1}>{spaceText.ofCores(i + 1, cores)}</option>{/each}
          </select>
        </label>
      {/if}
      <button class="button" type="button" onclick={() => sendCommand({ kind: 'make', bytes })}>
        {spaceText.make}
      </button>
    </div>
  {/if}
</Disclosure>

<style>
  .state {
    font-variant-numeric: tabular-nums;
  }
  li {
    display: grid;
    gap: var(--gap-2);
  }
  .choices {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    gap: var(--gap-3);
    margin-top: var(--gap-3);
  }
  label {
    display: grid;
    gap: var(--gap-1);
  }
</style>
