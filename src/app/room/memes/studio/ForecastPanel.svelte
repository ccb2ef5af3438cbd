<script lang="ts">
  import type { MemeChange, MemeInspection } from '#shared/social/memes'
  import { backingText } from '#app/i18n/social/backing'
  import { audienceText as text } from '#app/i18n/social/memeAudience'
  import { memeText } from '#app/i18n/social/memes'
  import { useApp } from '#app/session/appContext'
  import { hasBacking } from '../../backing/hasBacking.ts'
  import CompanyChaosButton from '../../live/CompanyChaosButton.svelte'
  import CompanyOffer from '../../live/CompanyOffer.svelte'
  import AudienceRow from '../AudienceRow.svelte'
  import { classModeration } from '../classModeration.svelte.ts'
  import { TAGS_MAX, type StudioState } from './studioState.svelte.ts'

  /** Predicts how each validator will take the draft, and offers the change that would help most. */
  let { studio, inspection }: { studio: StudioState; inspection: MemeInspection } = $props()
  const { session } = useApp()
  const id = $props.id()
  const forecast = $derived(inspection.forecast)
  const isBacked = $derived(hasBacking(session.node.status))
  const hasBots = $derived(forecast?.audience.some(({ reaction }) => reaction !== null) === true)

  function apply(change: MemeChange) {
    if (change.kind === 'address') return studio.change({ targets: [change.publicKey] })
    if (change.kind === 'draw') return
    const kept = studio.draft.tags.filter(tag => tag !== change.remove && tag !== change.add)
    studio.change({ tags: (change.add === null ? kept : [...kept, change.add]).slice(0, TAGS_MAX) })
  }
</script>

<section class="card stack" aria-labelledby="{id}-title">
  <h2 id="{id}-title">{text.forecast}</h2>
  {#if inspection.published}
    <p class="muted">{text.alreadyPublished}</p>
  {:else if forecast === undefined}
    <p class="muted">{text.noForecast}</p>
    {#if isBacked}<p class="small muted">{backingText.forecast.memeRule}</p>{/if}
  {:else}
    {const { tip, audience, unlisted, delaysVotes, chance } = $derived(forecast)}
    {#if chance !== undefined}
      <p data-testid="meme-chance">
        <strong>{backingText.forecast.meme(chance)}</strong>
        {backingText.forecast.newFan(chance)}
      </p>
    {/if}
    <!-- A trending tag may come from a meme that the teacher has hidden. -->
    {#if tip !== null && (tip.change.kind !== 'tag' || classModeration.hidden.length === 0)}
      <p class="tip">
        <span><strong>{text.change(tip.change)}</strong> {text.effect(tip, inspection.quality?.quality ?? 0)}</span>
        {#if tip.change.kind !== 'draw'}
          <button class="button" type="button" onclick={() => apply(tip.change)}>{text.apply}</button>
        {/if}
      </p>
    {/if}
    {#if !isBacked}<p class="small muted">{memeText.earnings.risk}</p>{/if}
    <ul>
      {#each audience as { publicKey, name, reaction, remark, taste, vote } (publicKey)}
        {const noVerdict = $derived(session.node.servers.has(publicKey) ? text.server : text.person)}
        <AudienceRow {publicKey} {name} {reaction} {remark} verdict={reaction ? text.expected[reaction] : noVerdict}>
          {#if taste !== null}<p class="small muted">{text.taste(taste)}</p>{/if}
          {#if vote !== null}
            <dl class="small">
              {#each ['withMeme', 'withoutMeme'] as const as which (which)}
                <dt class="muted">{text[which]}</dt>
                <dd class={{ approves: vote[which].chance >= 500 }}>{text.vote(vote[which], which === 'withMeme')}</dd>
              {/each}
            </dl>
          {/if}
        </AudienceRow>
      {/each}
    </ul>
    {#if unlisted > 0}<p class="small muted">{text.unlisted(unlisted)}</p>{/if}
    {#if !hasBots}
      <p class="muted">{text.noBots}</p>
      <CompanyOffer />
    {/if}
    <p class="small muted">{isBacked ? backingText.forecast.memeRule : delaysVotes ? text.inChaos : text.elsewhere}</p>
    {#if !isBacked && !delaysVotes && hasBots}
      <p class="flow"><CompanyChaosButton isExplained /></p>
    {/if}
  {/if}
</section>

<style>
  .tip {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--gap-2);
    padding: var(--gap-2) var(--gap-3);
    border-radius: var(--radius-small);
    background: var(--accent-soft);
    font-size: var(--step-small);
    overflow-wrap: anywhere;
  }
  .tip .button {
    flex: none;
  }
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0 var(--gap-2);
  }
  dd {
    color: var(--warn);
  }
  dd.approves {
    color: var(--good);
  }
</style>
