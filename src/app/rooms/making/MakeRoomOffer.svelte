<script lang="ts">
  import { makeRoomText as text } from '#app/i18n/rooms/makeRoom'
  import { pageServer } from '../pageAddress.ts'
  import { ROOMS_HREFS } from '../roomsRoutes.ts'
  import RevokedLink from './RevokedLink.svelte'
  import { askPermission, forgetMakerLink } from './roomMaker.ts'

  interface Props {
    /** Whether the steps for running a server of one's own follow. */
    precedesSteps?: boolean
  }
  /** Offers to make a room if this browser may, and otherwise says how to get a link. It needs the page's own server. */
  let { precedesSteps = false }: Props = $props()
  const server = pageServer()
  let asking = $state.raw(askPermission(server))

  function forget() {
    forgetMakerLink(server)
    asking = askPermission(server)
  }
</script>

{#await asking then permission}
  {#if permission.ok}
    {const { hasRevokedLink, maker } = $derived(permission.value)}
    {#if hasRevokedLink}<RevokedLink onforget={forget} />{/if}
    {#if maker !== null}
      <p class="flow">
        <a class="button primary" href="{server.pathname}{ROOMS_HREFS.new}">{text.heading}</a>
        <span class="muted">{text.offer} {precedesSteps ? text.replacesSteps : ''}</span>
      </p>
    {:else if !hasRevokedLink}
      <p class="muted">{text.needsLink}</p>
    {/if}
  {:else if permission.code !== 'server-unreachable'}
    <p class="muted">{permission.message}</p>
  {/if}
{/await}

<style>
  .flow {
    column-gap: var(--gap-3);
  }
</style>
