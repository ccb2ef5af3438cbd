<script lang="ts">
  import type { ClassBoard, ClassStudent } from '#shared/classroom/classroom'
  import { campaignText } from '#app/i18n/class/campaign'
  import { classText } from '#app/i18n/class/classroom'
  import { useApp } from '#app/session/appContext'
  import { GALLERY_HREF } from '#app/session/navigation/routes'

  /** Tells a student how to campaign. Above the screens on which students do so, it takes only one line. */
  let { board, me, remainingMs }: { board: ClassBoard; me: ClassStudent; remainingMs: number } = $props()
  const { router, session } = useApp()
  const text = campaignText.student

  const isCampaigning = $derived(router.route.screen === 'memes' || router.route.screen === 'alliances')
  const role = $derived.by(() => {
    if (!session.full) return 'watches'
    return me.isWaiting === true ? 'waits' : 'proposes'
  })
</script>

{#if !isCampaigning}
  <div role="status">
    <h2>{classText.experiments.campaign.now}</h2>
    <p>{text[role]}</p>
  </div>
  <p class="flow">
    {#if role === 'proposes' && !board.studioLocked}<a class="button primary" href="#/memes">{text.studio}</a>{/if}
    <a class={['button', { primary: role !== 'proposes' }]} href={GALLERY_HREF}>{text.gallery}</a>
    <a class="button" href="#/alliances">{text.allies}</a>
  </p>
{/if}
<p class="small">
  {#if isCampaigning}<strong>{classText.experiments.campaign.name}:</strong>{/if}
  {classText.left(remainingMs)}.
  {#if me.campaignBlocks !== undefined}{text.won(me.campaignBlocks)}{/if}
</p>

<style>
  h2 {
    font-size: var(--step-2);
  }
</style>
