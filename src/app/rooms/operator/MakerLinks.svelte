<script lang="ts">
  import { makerUrl } from '#shared/rooms/roomAddress'
  import { MAX_TITLE_LENGTH } from '#shared/rooms/roomSettings'
  import type { MakerLink } from '#shared/rooms/roomsApi'
  import { operatorText } from '#app/i18n/rooms/operator'
  import Confirmation from '#app/ui/Confirmation.svelte'
  import CopyField from '../CopyField.svelte'
  import { isOnThisComputer } from '../pageAddress.ts'
  import { PendingRequest } from '../pendingRequest.svelte.ts'
  import RequestStatus from '../RequestStatus.svelte'
  import type { ServerWatch } from './serverWatch.svelte.ts'

  /** The links with which the operator's colleagues make rooms. */
  let { links, watch }: { links: readonly MakerLink[]; watch: ServerWatch } = $props()
  const text = operatorText.makerLinks
  const id = $props.id()
  const adding = new PendingRequest()
  const revoking = new PendingRequest()
  let label = $state('')
  /** The id of the link whose revocation awaits confirmation, or has been requested. */
  let chosenId = $state<string | null>(null)
  const newestFirst = $derived(links.toSorted((a, b) => b.createdAt - a.createdAt))

  function add(event: SubmitEvent) {
    event.preventDefault()
    return adding.send(
      () => watch.send({ kind: 'add-maker-link', label: label.trim() }),
      () => (label = '')
    )
  }
  function choose(link: MakerLink) {
    revoking.reset()
    chosenId = link.id
  }
  const revoke = (link: MakerLink) => revoking.send(() => watch.send({ kind: 'revoke-maker-link', id: link.id }))
</script>

<section class="card stack wide" aria-labelledby={id}>
  <h2 {id}>{text.heading}</h2>
  <p class="muted">{text.about}</p>
  <form onsubmit={add}>
    <label>
      {text.label}
      <input dir="auto" autocomplete="off" required maxlength={MAX_TITLE_LENGTH} bind:value={label} />
    </label>
    <button class="button" type="submit">{text.add}</button>
  </form>
  <RequestStatus request={adding} busy={text.adding} />
  {#if links.length === 0}
    <p class="small muted">{text.none}</p>
  {:else}
    {#if isOnThisComputer(watch.server)}<p class="small caution">{text.localOnly}</p>{/if}
    <ul class="stack wide">
      {#each newestFirst as link (link.id)}
        <li class="stack">
          <CopyField label={text.linkFor(link.label)} value={makerUrl(watch.server.href, link.secret)} isConcealed>
            <p class="small muted flow apart">
              {text.use(link.rooms, link.createdAt)}
              <button class="link" type="button" aria-label={text.revokeOf(link.label)} onclick={() => choose(link)}>
                {text.revoke}
              </button>
            </p>
          </CopyField>
          {#if chosenId === link.id}
            <Confirmation
              name={text.revokeOf(link.label)}
              labels={text}
              isDestructive
              onyes={() => revoke(link)}
              onno={() => (chosenId = null)}
            >
              <p>{text.sure}</p>
            </Confirmation>
            <RequestStatus request={revoking} />
          {/if}
        </li>
      {/each}
    </ul>
  {/if}
</section>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: end;
    gap: var(--gap-2);
  }
  label {
    display: grid;
    gap: var(--gap-1);
  }
  li {
    padding-top: var(--gap-3);
    border-top: 1px solid var(--line);
  }
</style>
