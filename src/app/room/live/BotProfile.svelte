<script lang="ts">
  import type { CastMember } from '#shared/social/bots'
  import type { Hex } from '#shared/hex'
  import { persuasionText } from '../../i18n/social/persuasion.ts'
  import { storyText } from '../../i18n/room/roomStory.ts'
  import { useApp } from '../../session/appContext.ts'

  /** Introduces a bot: its character, what it likes, and how it feels about the user now. */
  let { publicKey, bot }: { publicKey: Hex; bot: CastMember } = $props()
  const { session } = useApp()
  const text = storyText.bot

  /**
   * The least trust for each feeling. One like (30) is felt, an alliance (200) is trusted, and at
   * −300 an agent treats another as its rival.
   */
  const FEELINGS = [
    [180, 'trusting'],
    [20, 'friendly'],
    [-20, 'indifferent'],
    [-299, 'wary'],
    [-Infinity, 'hostile']
  ] as const

  const view = $derived(session.node)
  const trust = $derived(
    view.social?.trust.find(({ from, to }) => from === publicKey && to === view.status?.publicKey)?.trust ?? 0
  )
  const own = $derived(view.persuasion?.own)
  const objection = $derived(own?.stances.find(({ judge }) => judge === publicKey)?.objection)
</script>

<dl class="stack">
  <dt>{text.personality}</dt>
  <dd class="type">{bot.personality.type}</dd>
  <dt>{text.likes}</dt>
  <dd>{bot.likes}</dd>
  <!-- A light node does not know who trusts whom. -->
  {#if session.full && view.social}
    <dt>{text.feeling}</dt>
    <dd>
      <strong>{text.feelings[FEELINGS.find(([least]) => trust >= least)![1]]}</strong>
      {#if own && objection !== undefined}
        {objection === null
          ? text.liked(own.height)
          : text.heldBack(
              own.height,
              objection === 'lowTrust' || objection === 'distrust'
                ? text.tooLittleTrust
                : persuasionText.objection(objection)
            )}
      {/if}
    </dd>
  {/if}
</dl>

<style>
  dl.stack {
    grid-template-columns: 7rem minmax(0, 1fr);
    column-gap: var(--gap-3);
  }
  dt {
    color: var(--muted);
  }
  .type {
    text-transform: capitalize;
  }
</style>
