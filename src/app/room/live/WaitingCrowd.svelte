<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { committeeText as text } from '../../i18n/node/committee.ts'
  import { useApp } from '../../session/appContext.ts'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import { describeTurn } from '../joining/committeeTurn.ts'

  /**
   * Shows the members without a seat as a queue of dots, with the user's place in it. `onpick` opens
   * a node's dialog, and `onlist` the list of nodes.
   */
  let { onpick, onlist }: { onpick: (publicKey: string) => void; onlist: () => void } = $props()
  const { session } = useApp()

  /** The most rows and columns of dots. In a larger room, a dot stands for several members. */
  const MAX_ROWS = 5
  const MAX_COLUMNS = 60
  /** The distance between dots in the drawing's units, which are pixels unless it has to shrink. */
  const PITCH = 8

  const { status } = $derived(session.node)
  /** A light node knows only the agents that it has had to name, so it cannot count the others. */
  const committee = $derived(status?.committee ?? null)
  const waiting = $derived(committee ? Math.max(0, committee.members - status!.quorum.validators) : 0)
  const lightNodes = $derived(committee ? session.node.lightNodes : 0)
  const turn = $derived(status && describeTurn(status))
  const ahead = $derived(committee?.turn?.stage === 'elected' ? 0 : committee?.turn?.ahead)

  const dots = $derived(Math.min(waiting, MAX_ROWS * MAX_COLUMNS))
  const rows = $derived(Math.ceil(dots / MAX_COLUMNS))
  const width = $derived(Math.ceil(dots / rows) * PITCH)
  /** The queue starts on the right, where the ring is. */
  const dotAt = (place: number) =>
    `M${width - PITCH * (Math.floor(place / rows) + 0.5)} ${PITCH * ((place % rows) + 0.5)}h0`
  const queue = $derived(Array.from({ length: dots }, (_, place) => dotAt(place)).join(''))
  /** A member whose next turn is not drawn yet comes after all those whose turn is. */
  const ownPlace = $derived(Math.min(dots - 1, Math.floor(((ahead ?? waiting) * dots) / waiting)))
</script>

{#if status}
  <section aria-label={text.crowd.label}>
    <button
      class={['own', status.validator && 'seated']}
      type="button"
      aria-label={commonText.now.openNode(commonText.you)}
      onclick={() => onpick(status.publicKey)}
    >
      <Avatar publicKey={status.publicKey} size="28px" eyes="open" />{commonText.you}
    </button>
    <p class="about">
      {turn?.sentence ?? (committee ? text.takeTurns : text.light)}
      {#if ahead !== undefined}<span class="muted">{text.crowd.ahead(ahead)}</span>{/if}
    </p>
    {#if dots > 0}
      <svg viewBox="0 0 {width} {rows * PITCH}" {width} aria-hidden="true">
        <path d={queue} />
        {#if turn?.isSeated === false}<path class="mine" d={dotAt(ownPlace)} />{/if}
      </svg>
    {/if}
    {#if committee}
      <p class="counts small">
        <button
          class="link"
          type="button"
          aria-haspopup="dialog"
          aria-label={text.crowd.list(waiting)}
          onclick={onlist}
        >
          {text.crowd.waiting(waiting)}
        </button>
        {#if lightNodes > 0}<span class="muted">{text.crowd.lightNodes(lightNodes)}</span>{/if}
      </p>
    {/if}
  </section>
{/if}

<style>
  section {
    display: flex;
    align-items: end;
    justify-content: space-between;
  }
  button {
    min-width: var(--target);
    min-height: var(--target);
    pointer-events: auto;
  }
  .own {
    display: grid;
    justify-items: center;
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    font-size: var(--step-small);
    font-weight: 700;
    line-height: 1.2;
  }
  .seated {
    visibility: hidden;
  }
  .about,
  svg,
  .counts span {
    display: none;
  }
  @media (min-width: 960px) {
    section {
      display: grid;
      grid-template-columns: auto minmax(0, 1fr);
      align-items: center;
      gap: var(--gap-1) var(--gap-2);
      pointer-events: auto;
    }
    .seated {
      visibility: visible;
    }
    .about {
      display: block;
      align-content: center;
      min-height: 2lh;
      font-size: 0.9375rem;
      line-height: 1.3;
    }
    svg {
      display: block;
      grid-column: span 2;
      max-width: 100%;
      overflow: visible;
      stroke: var(--edge);
      stroke-width: 4;
      stroke-linecap: round;
    }
    .mine {
      stroke: var(--accent);
      stroke-width: 11;
    }
    .counts {
      display: flex;
      grid-column: span 2;
      align-items: center;
      gap: var(--gap-3);
      margin-block: -0.5rem;
    }
    .counts span {
      display: inline;
    }
  }
</style>
