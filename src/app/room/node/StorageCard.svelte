<script lang="ts">
  import { nodeText } from '../../i18n/node/node.ts'
  import { storageText } from '../../i18n/node/storage.ts'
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
    announcer.announceNow(granted ? storageText.persistGranted : storageText.persistDenied)
  }
  async function prune() {
    pruning = true
    const result = await session.tab.ask(api => api.prune())
    pruning = false
    announcer.announceNow(
      result.ok ? storageText.pruned(result.value) : nodeText.failed(storageText.pruneFailed, result.message)
    )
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
    <p>
      {storageText.kinds[storage.kind]}
      <span class="muted">{storageText.blocks(storage.blocks, storage.lowestBlock)}</span>
    </p>
    {#if storage.usedBytes !== null && storage.budgetBytes !== null}
      {const share = $derived(storage.usedBytes / storage.budgetBytes)}
      <Bar
        {share}
        tone={share > 1 ? 'warn' : 'accent'}
        role="img"
        aria-label={storageText.bar(storage.usedBytes, storage.budgetBytes)}
      />
    {/if}
    <dl>
      <Field
        name={storageText.used}
        value={
          storage.usedBytes === null
            ? storageText.unknown
            : storageText.usedValue(storage.usedBytes, storage.quotaBytes)
        }
      />
      <Field
        name={storageText.budget}
        value={storage.budgetBytes === null ? storageText.noBudget : storageText.budgetValue(storage.budgetBytes)}
      />
      {#if storage.kind === 'indexeddb'}
        <Field name={storageText.persistent} value={persisted ? storageText.persisted : storageText.notPersisted} />
      {/if}
      <Field
        name={storageText.cache}
        value={storageText.cacheValue(storage.cache.states, storage.cache.hits, storage.cache.misses)}
      />
    </dl>
    <h3>{storageText.snapshots}</h3>
    {#if storage.snapshots.length === 0}
      <p class="muted">{storageText.noSnapshots(SNAPSHOT_INTERVAL_BLOCKS)}</p>
    {:else}
      <Table label={storageText.snapshots} columns={Object.values(storageText.columns)}>
        {#each storage.snapshots as snapshot (snapshot.hash)}
          <tr>
            <th scope="row"><a href="#/chain/block/{snapshot.height}">#{snapshot.height}</a></th>
            <td class="mono" translate="no" title={snapshot.stateRoot}>{shortHash(snapshot.stateRoot)}</td>
            <td>{storageText.size(snapshot.bytes, snapshot.chunks)}</td>
            <td>{storageText.taken(snapshot.at)}</td>
            <td>{snapshot.certified ? storageText.certified : storageText.uncertified}</td>
          </tr>
        {/each}
      </Table>
      <p class="muted small">{storageText.snapshotsNote}</p>
    {/if}
    <div class="actions">
      {#if storage.kind === 'indexeddb' && !persisted && canRequestPersistence}
        <button class="button" type="button" onclick={requestPersistence}>
          {storageText.persist}
        </button>
      {/if}
      <button class="button" type="button" onclick={prune} disabled={pruning || storage.snapshots.length === 0}>
        {pruning ? storageText.pruning : storageText.prune}
      </button>
      <button class="button" type="button" onclick={() => (dialog = 'export')} aria-haspopup="dialog">
        {storageText.exportNode}
      </button>
      <button class="button" type="button" onclick={() => (dialog = 'import')} aria-haspopup="dialog">
        {storageText.importNode}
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
