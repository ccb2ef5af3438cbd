<script lang="ts">
  import { pictureText, type RuleText } from '#app/i18n/room/familyPictures'
  import { familyName } from '#app/ui/familyText'
  import Emblem from './Emblem.svelte'
  import { BADGE_SIZE } from './emblems.ts'
  import type { LivePicture } from './livePicture.svelte.ts'

  /** Says how the proposer is chosen. With room to spare, it names the family and explains the picture's objects. */
  let { picture, isBrief }: { picture: LivePicture; isBrief: boolean } = $props()

  const text: RuleText | null = $derived(picture.rule && pictureText.rules[picture.rule])
</script>

{#if text}
  <section class={{ brief: isBrief }} aria-label={pictureText.label}>
    <p>
      <span class="family">{familyName(picture.view.rules.family)}</span>
      <strong>{text.lead}</strong>
      {text.rest}
      <span class="detail muted">{text.detail}</span>
    </p>
    <ul aria-hidden="true">
      {#each picture.drawing.key as [marks, meaning] (meaning)}
        <li>
          <span><Emblem {marks} size={[BADGE_SIZE, BADGE_SIZE]} /></span>{meaning}
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  section {
    font-size: 0.75rem;
    line-height: 1.1;
  }
  strong,
  .family {
    color: var(--accent);
    font-weight: 700;
  }
  .family,
  .detail,
  ul {
    display: none;
  }
  @media (min-width: 600px) {
    section {
      font-size: 0.9375rem;
      line-height: 1.3;
    }
    .family {
      display: inline;
      margin-inline-end: 0.3em;
      padding: 0.1em 0.6em;
      border-radius: 99px;
      background: var(--accent-soft);
    }
  }
  @media (min-width: 960px) {
    section {
      max-width: 30rem;
      padding-inline-end: var(--gap-4);
    }
    section:not(.brief) .detail {
      display: inline;
    }
    section:not(.brief) ul {
      display: flex;
      gap: var(--gap-3);
      height: 1.75rem;
      margin-top: var(--gap-1);
      color: var(--muted);
      font-size: var(--step-small);
    }
    li {
      display: flex;
      align-items: center;
      gap: var(--gap-1);
    }
    li span {
      width: 1.75rem;
      height: 1.75rem;
    }
  }
</style>
