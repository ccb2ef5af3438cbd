<script lang="ts">
  import { levelText } from '../../../i18n/levels'
  import Avatar from '../../../ui/avatars/Avatar.svelte'
  import { Progress } from '../progress.svelte'
  import { layoutOf } from '../diagram/layout'
  import { outageAt, partitionAt } from '../moment'
  import { LEVELS, LEVELS_KEY, type Chapter, type Level } from './levels'

  /** Lists all levels by chapter, each with an emblem that shows its starting network. */
  const solved = new Progress(
    LEVELS_KEY,
    LEVELS.map(({ name }) => name)
  )
  const chapters = Object.keys(levelText.chapters) as Chapter[]
  const next = $derived(LEVELS.find(({ name }) => !solved.has(name)) ?? null)

  /** The side length of an emblem and the size of the avatars in it. */
  const EMBLEM_PX = 104
  const AVATAR_PX = 22
  const nodePositions = ({ script }: Level) =>
    layoutOf(EMBLEM_PX * 3, EMBLEM_PX, script.nodes).nodes.map(({ x, y }) => ({
      x: (x - EMBLEM_PX * 1.5) * 1.05 + EMBLEM_PX / 2,
      y: (y - EMBLEM_PX / 2) * 1.05 + EMBLEM_PX / 2
    }))
  const isDownAtStart = (level: Level, node: number) =>
    !level.isHidden && outageAt(level.script, node, level.at) !== null
</script>

<header>
  <div>
    <h1 tabindex="-1">{levelText.heading}</h1>
    <p class="muted">{levelText.lead(solved.size, LEVELS.length)}</p>
  </div>
  <div class="actions">
    <a class="button" href="#/lab">{levelText.free}</a>
    {#if next !== null}<a class="button primary" href="#/lab/level/{next.number}">{levelText.level(next.number)}</a
      >{/if}
  </div>
</header>
{#each chapters as chapter (chapter)}
  <section>
    <div>
      <h2>{levelText.chapters[chapter][0]}</h2>
      <p class="muted">{levelText.chapters[chapter][1]}</p>
    </div>
    <ol start={LEVELS.find(level => level.chapter === chapter)!.number}>
      {#each LEVELS.filter(level => level.chapter === chapter) as level (level.number)}
        <li>
          <a href="#/lab/level/{level.number}">
            <span class={['emblem', solved.has(level.name) && 'solved']} aria-hidden="true">
              {#each nodePositions(level) as { x, y }, node (node)}
                <i class={{ out: isDownAtStart(level, node) }} style:left="{x}px" style:top="{y}px"
                  ><Avatar
                    publicKey={String(node)}
                    size="{AVATAR_PX}px"
                    eyes={isDownAtStart(level, node) ? 'crossed' : 'none'}
                  /></i
                >
              {/each}
              {#if partitionAt(level.script, level.at)}<b class="partition"></b>{/if}
              {#if solved.has(level.name)}<b class="mark">✓</b>{/if}
            </span>
            <span><span class="muted">{level.number}</span> {levelText.titles[level.name][0]}</span>
            {#if solved.has(level.name)}<span class="visually-hidden">{levelText.solvedLabel}</span>{/if}
          </a>
        </li>
      {/each}
    </ol>
  </section>
{/each}

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-start;
    justify-content: space-between;
    gap: var(--gap-3);
  }
  section {
    display: grid;
    grid-template-columns: 10rem minmax(0, 1fr);
    align-items: center;
    gap: var(--gap-4);
  }
  h2 {
    font-size: var(--step-2);
  }
  ol {
    display: grid;
    grid-template-columns: repeat(5, minmax(0, 1fr));
    gap: var(--gap-3);
  }
  a:not(.button) {
    display: grid;
    justify-items: center;
    gap: var(--gap-1);
    color: var(--text);
    font-weight: 650;
    text-align: center;
    text-decoration: none;
    line-height: 1.25;
  }
  .emblem {
    position: relative;
    width: 104px;
    height: 104px;
    border: 5px solid transparent;
    border-radius: 50%;
    background: var(--card);
    background-clip: padding-box;
  }
  a:hover .emblem {
    border-color: var(--accent-soft);
  }
  .emblem.solved {
    border: 5px double var(--good);
  }
  i {
    position: absolute;
    line-height: 0;
    translate: calc(-50% - 5px) calc(-50% - 5px);
  }
  i.out {
    opacity: 0.4;
  }
  .partition {
    position: absolute;
    inset: 46% -4% auto;
    height: 5px;
    background: var(--text);
    rotate: -38deg;
  }
  .mark {
    position: absolute;
    top: -4px;
    right: -4px;
    display: grid;
    place-items: center;
    width: 26px;
    height: 26px;
    border-radius: 50%;
    background: var(--good);
    color: var(--ground);
    font-size: var(--step-small);
  }
  @media (max-width: 959px) {
    section {
      grid-template-columns: minmax(0, 1fr);
    }
    ol {
      grid-template-columns: repeat(auto-fill, minmax(8.5rem, 1fr));
    }
  }
</style>
