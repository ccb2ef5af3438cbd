<script lang="ts">
  import { CAST } from '#shared/social/bots'
  import { allianceText } from '../../i18n/social/alliances.ts'
  import { useApp } from '../../session/appContext.ts'
  import { addBotsInTab } from '../live/bots.svelte.ts'

  /** Offers ways to get more agents into the room, for a user who has nobody left to ask. */
  let { reason }: { reason: string } = $props()
  const { session, overlay } = useApp()
  const text = allianceText.company

  let progress = $state('')
  let isAdding = $state(false)
  const bot = $derived(CAST.find(({ name }) => !session.node.agents.some(agent => agent.online && agent.name === name)))
  /** One at most, because a tab with most of the votes can pause the room when it closes. */
  const mayAddNode = $derived(
    session.full && bot !== undefined && !session.tab.extras?.list.some(({ phase }) => phase === 'live')
  )

  async function addBot() {
    if (bot === undefined) return
    isAdding = true
    progress = text.joining
    progress = (await addBotsInTab(session, [bot.name])) ?? progress
    isAdding = false
  }
</script>

<div class="stack">
  <p>{reason} {mayAddNode ? text.addOrInvite : text.inviteOnly}</p>
  <p class="flow">
    {#if mayAddNode}
      <button class="button primary" type="button" onclick={addBot} disabled={isAdding}>{text.add}</button>
    {/if}
    <button class="button" type="button" onclick={() => (overlay.open = 'invite')}>{text.invite}</button>
  </p>
  {#if progress !== ''}<p class="small muted" role="status">{progress}</p>{/if}
</div>
