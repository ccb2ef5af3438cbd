<script lang="ts">
  import type { ValidatorVotes } from '#shared/chain/blockVotes'
  import { commonText } from '../../i18n/index.ts'
  import { votesText as text } from '../../i18n/chain/blockVotes.ts'
  import { useAvatars } from '../../session/appContext.ts'
  import Avatar from '../../ui/avatars/Avatar.svelte'

  /**
   * Draws each validator with a rail that reaches the block if the validator voted for it. The
   * block lies to the right, or below on a phone.
   */
  let { validators, me }: { validators: readonly ValidatorVotes[]; me: string | null } = $props()
  const avatarOf = useAvatars()

  /** The most rails that fit along a block. A larger set is drawn as a grid. */
  const MAX_RAILS = 8
  const isWeighted = $derived(validators.some(({ weight }) => weight !== 1))
</script>

<ul class={validators.length > MAX_RAILS ? 'grid' : 'rails'} aria-label={text.voters}>
  {#each validators as { publicKey, name, weight, vote } (publicKey)}
    <li data-vote={vote} style:--fill={avatarOf(publicKey).fill} title={name}>
      <span class="face"><Avatar {publicKey} size="100%" eyes={vote === 'none' ? 'none' : 'open'} /></span>
      <span class="name">
        <b class="truncate" translate="no" dir="auto">{name}</b>
        {#if publicKey === me}<small class="you">{commonText.you}</small>{/if}
        {#if isWeighted}<small class="muted">{text.weight(weight)}</small>{/if}
      </span>
      <span class="rail"></span>
      <span class="vote-mark" data-vote={vote} role="img" aria-label={text.vote[vote]}></span>
    </li>
  {/each}
</ul>

<style>
  li {
    position: relative;
    display: flex;
    align-items: center;
    min-width: 0;
  }
  .face {
    display: grid;
    flex: none;
    width: var(--face);
    height: var(--face);
  }
  [data-vote='none'] .face {
    opacity: 0.4;
  }
  .name {
    display: grid;
    min-width: 0;
    line-height: 1.15;
  }
  b {
    font-weight: 600;
  }
  [data-vote='none'] b {
    color: var(--muted);
    font-weight: 400;
  }
  .you {
    color: var(--accent);
    font-weight: 650;
  }
  .rails {
    --face: 2.25rem;
    z-index: 1;
    display: grid;
    align-content: center;
    gap: 0.3rem;
    padding-block: var(--gap-3);
  }
  .rails .name {
    width: 6.5rem;
    margin-inline: var(--gap-2);
  }
  .rails .rail {
    flex: 1;
    min-width: 7px;
    min-height: 7px;
    border: 1px solid light-dark(var(--ink), var(--fill));
    background: var(--fill);
  }
  .rails :is([data-vote='none'], [data-vote='other']) .rail {
    border: 0;
    background: radial-gradient(var(--edge) 1.3px, transparent 1.8px) 0 0 / 7px 7px round;
  }
  /* A vote for the block lies on its edge. Any other mark stops short of it. */
  .rails .vote-mark {
    margin-inline: -2px -0.65rem;
  }
  .rails .vote-mark:is([data-vote='none'], [data-vote='other']) {
    margin-inline: 2px 1.25rem;
  }
  .grid {
    --face: 1.9rem;
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(3.5rem, 1fr));
    align-content: center;
    gap: var(--gap-2) 2px;
    padding-inline-end: var(--gap-3);
    font-size: 0.75rem;
  }
  .grid li {
    flex-direction: column;
    text-align: center;
  }
  .grid .name {
    max-width: 100%;
  }
  .grid .vote-mark {
    position: absolute;
    top: 0.9rem;
    left: calc(50% + 0.6rem);
    scale: 0.85;
  }
  @media (max-width: 719px) {
    .rails {
      grid-auto-columns: minmax(0, 4.5rem);
      grid-auto-flow: column;
      justify-content: center;
      gap: 2px;
      padding: 0 var(--gap-2);
      font-size: 0.75rem;
    }
    .rails li {
      flex-direction: column;
      height: 6.25rem;
      text-align: center;
    }
    .rails .name {
      width: 100%;
      margin: 2px 0;
    }
    .rails .vote-mark {
      margin: -2px 0 -0.65rem;
    }
    .rails .vote-mark:is([data-vote='none'], [data-vote='other']) {
      margin: 0 0 0.5rem;
    }
    .grid {
      padding: 0 0 var(--gap-3);
    }
  }
</style>
