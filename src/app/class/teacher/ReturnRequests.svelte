<script lang="ts">
  import type { ReturnRequest } from '#shared/classroom/classroom'
  import { rosterText } from '#app/i18n/class/roster'
  import type { SendCommand } from '../classClient.svelte.ts'
  import { clearReturns } from './clearReturns.ts'
  import ReturnRequestRow from './ReturnRequestRow.svelte'
  import { placesIn } from './studentRows.ts'
  import type { StudentRow } from './studentRows.ts'

  interface Props {
    rows: readonly StudentRow[]
    requests: readonly ReturnRequest[]
    sendCommand: SendCommand
  }
  /** The devices that ask for a student's place. After a change of address, that can be a whole hall. */
  let { rows, requests, sendCommand }: Props = $props()
  const text = rosterText.requests
  /** This many keys or pairs of keys fit into one request to the class. */
  const PER_COMMAND = 80
  /** Each row has a list of the whole class, so a hall's requests are shown a few at a time. */
  const MAX_SHOWN = 8
  const students = $derived(placesIn(rows))
  const clear = $derived(clearReturns(requests, students))

  async function inParts<T>(all: readonly T[], send: (part: T[]) => Promise<boolean>) {
    for (let from = 0; from < all.length; from += PER_COMMAND) await send(all.slice(from, from + PER_COMMAND))
  }
  const approveClear = () => inParts(clear, returns => sendCommand({ kind: 'approve', returns }))
  const refuseAll = () =>
    inParts(requests, part => sendCommand({ kind: 'refuse', who: part.map(each => each.publicKey) }))
</script>

<section class="card stack wide" aria-label={text.title}>
  <h2>{text.title}</h2>
  <p class="small" role="status">{text.lead(requests.length)}</p>
  {#if requests.length > 1}
    <div class="actions">
      {#if clear.length > 1}
        <button class="button primary" type="button" onclick={approveClear}>{text.approveClear(clear.length)}</button>
      {/if}
      <button class="button" type="button" onclick={refuseAll}>{text.refuseAll}</button>
    </div>
    {#if clear.length > 1}<p class="small muted">{text.clear}</p>{/if}
  {/if}
  <ul class="stack wide">
    {#each requests.slice(0, MAX_SHOWN) as request (request.publicKey)}
      <li><ReturnRequestRow {students} {request} {sendCommand} /></li>
    {/each}
  </ul>
  {#if requests.length > MAX_SHOWN}<p class="small muted">{text.more(requests.length - MAX_SHOWN)}</p>{/if}
</section>

<style>
  section {
    border-color: var(--warn);
  }
  li {
    padding-top: var(--gap-3);
    border-top: 1px solid var(--line);
  }
</style>
