<script lang="ts">
  import { sceneText as text } from '#app/i18n/course/screen'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { simulatedAvatarAt } from '#app/session/avatars/avatars'
  import Drawing from '#app/ui/drawing/Drawing.svelte'
  import { WIDTH } from '#app/ui/drawing/marks'
  import { drawing } from '#app/lab/diagram/canvas'
  import { CENTRE, layoutOf, paintScene, placeOf } from './paintScene.ts'
  import type { Flight, Frame } from './story.ts'

  /** One moment of a story: the creatures with what they know, and the messages between them. */
  let { frame, flights, time }: { frame: Frame; flights: readonly Flight[]; time: number } = $props()

  let shownWidth = $state(0)
  const order = $derived([...frame.creatures.keys()])
  const { height, chainTop } = $derived(layoutOf(frame))
  /** A picture that only the printout shows has no width on the screen. */
  const scale = $derived(shownWidth / WIDTH || 1.5)
  const kinds = $derived([...new Set(flights.flatMap(({ kind, isLost }) => (isLost ? [kind, 'lost' as const] : kind)))])
  const units = (value: number) => `${(100 * value) / WIDTH}cqw`
  const toneOf = (role: string, isDown: boolean) => ({
    warn: isDown || role.startsWith(text.roles.slow),
    cheat: role === text.roles.byzantine
  })
</script>

<div class="picture" style:aspect-ratio={WIDTH / height} bind:clientWidth={shownWidth}>
  <canvas
    {@attach drawing(WIDTH * scale, height * scale, (context, palette) => {
      context.scale(scale, scale)
      paintScene(context, palette, frame, flights, time, order)
    })}
  ></canvas>
  <p class="notes">
    <span>{frame.clock}</span>
    {#each kinds as kind (kind)}<span class="key {kind}">{text.legend[kind]}</span>{/each}
  </p>
  {#if frame.chain}<p class="notes" style:top={units(chainTop)}>{frame.chain.caption}</p>{/if}
  {#if frame.marks}
    <div class="marks"><Drawing marks={frame.marks} {height} /></div>
  {/if}
  {#each frame.creatures as { name, role, isDown, chips }, node (node)}
    {const { x, y } = $derived(placeOf(node, order))}
    <div class={['creature', { above: y < CENTRE.y - 1, isDown }]} style:left={units(x)} style:top={units(y)}>
      <Avatar
        known={simulatedAvatarAt(node)}
        size="3.2em"
        eyes={isDown ? 'crossed' : 'open'}
        gaze={[(CENTRE.x - x) / 120, (CENTRE.y - y) / 90]}
      />
      <div class="about">
        <span>
          <b>{name}</b>{#if role}<i class={toneOf(role, isDown)}>{role}</i>{/if}
        </span>
        {#each chips as { block, text: words, tone, seats }, i (i)}
          <span class={['chip', tone, { worded: words }]}>
            {#if block}<b class="look" style:background={block.colour}>{block.name}</b>{/if}
            {words}
            {#each { length: seats?.needed ?? 0 }, seat}
              {const voter = $derived(seats!.voters[seat])}
              {#if voter === undefined}
                <span class="seat"></span>
              {:else}
                <Avatar known={{ ...simulatedAvatarAt(voter), fill: block!.colour }} size="1.05em" />
              {/if}
            {/each}
            {#if seats && seats.voters.length > seats.needed}+{seats.voters.length - seats.needed}{/if}
          </span>
        {/each}
      </div>
    </div>
  {/each}
</div>

<style>
  .picture {
    container-type: inline-size;
    position: relative;
  }
  .picture > * {
    position: absolute;
    font-size: 3.7cqw;
    line-height: 1.2;
    white-space: nowrap;
  }
  canvas,
  .marks {
    width: 100%;
    height: 100%;
  }
  .notes {
    display: flex;
    gap: 0.8em;
    inset-inline: 0;
    padding: 0.35em 0.7em;
    color: var(--muted);
    font-size: 3.4cqw;
    font-variant-numeric: tabular-nums;
  }
  .notes > :first-child {
    margin-inline-end: auto;
  }
  .key::before {
    display: inline-block;
    box-sizing: border-box;
    width: 0.85em;
    height: 0.85em;
    margin-inline-end: 0.3em;
    border: 1.5px solid;
    border-radius: 50%;
    content: '';
    vertical-align: -0.08em;
  }
  .key.block::before {
    border-radius: 25%;
  }
  .key.final::before {
    background: radial-gradient(currentColor 35%, transparent 40%);
  }
  .key.lost::before {
    border: 0;
    color: var(--warn);
    font-weight: 700;
    content: '✕';
  }
  .creature {
    display: flex;
    translate: -50% -50%;
  }
  .isDown > :global(svg) {
    opacity: 0.45;
  }
  .about {
    position: absolute;
    top: 100%;
    left: 50%;
    display: flex;
    flex-direction: column;
    align-items: center;
    gap: 0.1em;
    translate: -50%;
  }
  .above .about {
    top: auto;
    bottom: 100%;
    flex-direction: column-reverse;
  }
  i {
    margin-inline-start: 0.3em;
    color: var(--muted);
    font-size: 0.9em;
    font-style: normal;
    font-weight: 600;
  }
  .chip {
    display: flex;
    align-items: center;
    gap: 0.12em;
    height: 1.65em;
    padding-inline: 0.25em;
    border: 1px solid var(--line);
    border-radius: 0.5em;
    background: var(--card);
    font-weight: 550;
  }
  .chip.good,
  .chip.warn,
  .chip.cheat {
    border-color: currentColor;
    box-shadow: 0 0 0 0.5px;
    color: var(--good);
  }
  i.warn,
  .chip.warn {
    color: var(--warn);
  }
  i.cheat,
  .chip.cheat {
    color: var(--bad);
  }
  .look:not(:last-child),
  .chip.worded .look {
    margin-inline-end: 0.15em;
  }
  .look {
    min-width: 1.2em;
    height: 1.2em;
    padding-inline: 0.2em;
    border-radius: 0.28em;
    box-shadow: inset 0 0 0 1px var(--ink);
    color: var(--ink);
    text-align: center;
  }
  .seat {
    width: 1.05em;
    height: 1.05em;
    border: 1px dashed var(--edge);
    border-radius: 50%;
  }
</style>
