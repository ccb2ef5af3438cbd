<script lang="ts">
  import { nodeText } from '../../i18n/node/node.ts'
  import { storageText as s } from '../../i18n/node/storage.ts'
  import { useApp } from '../../session/appContext.ts'
  import { shortHash } from '../../i18n/format.ts'
  import Bar from '../../ui/Bar.svelte'
  import Field from '../../ui/Field.svelte'
  import ExportNodeDialog from './ExportNodeDialog.svelte'
  import ImportNodeDialog from './ImportNodeDialog.svelte'
  import Table from '../../ui/Table.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'

  /**
   * Shows the node's storage use and snapshots, and lets the user prune, export or import
   * its data.
   */
  const { session, announcer } = useApp()
  const storage = $derived(session.node.storage)
  /**
   * Whether the browser has just granted persistent storage. The card relies on this flag until the
   * node's next storage report arrives.
   */
  let granted = $state(false)
  let pruning = $state(false)
  let dialog = $state<'export' | 'import' | null>(null)
  const persisted = $derived(granted || storage?.persisted === true)
  // `navigator.storage` is missing on insecure origins, although its type declares it as always
  // present.
  const canRequestPersistence = 'storage' in navigator && 'persist' in navigator.storage
  /**
   * The number of final blocks before the first snapshot. Must match the node's snapshot interval.
   */
  const SNAPSHOT_INTERVAL_BLOCKS = 64

  async function requestPersistence() {
    granted = await navigator.storage.persist().catch(() => false)
    announcer.announceNow(granted ? s.persistGranted : s.persistDenied)
  }
  async function prune() {
    pruning = true
    const result = await session.tab.ask(api => api.prune())
    pruning = false
    announcer.announceNow(result.ok ? s.pruned(result.value) : nodeText.failed(s.pruneFailed, result.message))
  }
</script>

<Disclosure
  id="storage"
  title={nodeText.sections.storage}
  summary={
    storage ? nodeText.summaries[session.full ? 'storage' : 'lightStorage'](storage.blocks, storage.usedBytes) : ''
  }
>
  {#if storage}
    <p>{s.kinds[storage.kind]} <span class="muted">{s.blocks(storage.blocks, storage.lowestBlock)}</span></p>
    {#if storage.usedBytes !== null && storage.budgetBytes !== null}
      {const share = $derived(storage.usedBytes / storage.budgetBytes)}
      <Bar
        {share}
        tone={share > 1 ? 'warn' : 'accent'}
        role="img"
        aria-label={s.bar(storage.usedBytes, storage.budgetBytes)}
      />
    {/if}
    <dl>
      <Field
        name={s.used}
        value={storage.usedBytes === null ? s.unknown : s.usedValue(storage.usedBytes, storage.quotaBytes)}
      />
      <Field name={s.budget} value={storage.budgetBytes === null ? s.noBudget : s.budgetValue(storage.budgetBytes)} />
      {#if storage.kind === 'indexeddb'}
        <Field name={s.persistent} value={persisted ? s.persisted : s.notPersisted} />
      {/if}
      <Field name={s.cache} value={s.cacheValue(storage.cache.states, storage.cache.hits, storage.cache.misses)} />
    </dl>
    <h3>{s.snapshots}</h3>
    {#if storage.snapshots.length === 0}
      <p class="muted">{s.noSnapshots(SNAPSHOT_INTERVAL_BLOCKS)}</p>
    {:else}
      <Table label={s.snapshots} columns={Object.values(s.columns)}>
        {#each storage.snapshots as snapshot (snapshot.hash)}
          <tr>
            <th scope="row"><a href="#/chain/block/{snapshot.height}">#{snapshot.height}</a></th>
            <td class="mono" translate="no" title={snapshot.stateRoot}>{shortHash(snapshot.stateRoot)}</td>
            <td>{s.size(snapshot.bytes, snapshot.chunks)}</td>
            <td>{s.taken(snapshot.at)}</td>
            <td>{snapshot.certified ? s.certified : s.uncertified}</td>
          </tr>
        {/each}
      </Table>
      <p class="muted small">{s.snapshotsNote}</p>
    {/if}
    <div class="actions">
      {#if storage.kind === 'indexeddb' && !persisted && canRequestPersistence}
        <button class="button" type="button" onclick={requestPersistence}>
          {s.persist}
        </button>
      {/if}
      <button class="button" type="button" onclick={prune} disabled={pruning || storage.snapshots.length === 0}>
        {pruning ? s.pruning : s.prune}
      </button>
      <button class="button" type="button" onclick={() => (dialog = 'export')} aria-haspopup="dialog">
        {s.exportNode}
      </button>
      <button class="button" type="button" onclick={() => (dialog = 'import')} aria-haspopup="dialog">
        {s.importNode}
      </button>
    </div>
  {/if}
</Disclosure>
{#if dialog === 'export'}<ExportNodeDialog onclose={() => (dialog = null)} />{/if}
{#if dialog === 'import'}<ImportNodeDialog onclose={() => (dialog = null)} />{/if}

<style>
  td {
    white-space: nowrap;
  }
</style>
