<script lang="ts" module>
  import { PRESETS, type PresetName } from '#agent/config/presets'

  /** A program that the user can run with one press. `default` is the one that a node starts with. */
  export type ReadyProgram = PresetName | 'default'
</script>

<script lang="ts">
  import { agentText } from '../../i18n/agent/agent.ts'

  /** Lists the ready-made programs. The one that runs is highlighted, and each other has a Run button. */
  let {
    running,
    disabled,
    onrun
  }: { running: ReadyProgram | 'own' | null; disabled: boolean; onrun: (name: ReadyProgram) => void } = $props()
  const ICONS: Record<ReadyProgram | 'own', string> = {
    default: 'M4 7h16v10H4Z',
    basic: 'M4 7h16v10H4ZM8 12h8',
    meme: 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18ZM8.5 10v.1M15.5 10v.1M8 14.5c2 2.6 6 2.6 8 0',
    social:
      'M8.5 11a3 3 0 1 0 0-6 3 3 0 0 0 0 6ZM16 12.5a2.5 2.5 0 1 0 0-5M3 19c.6-3.4 2.6-5 5.5-5s4.9 1.6 5.5 5M15.5 15c2.8 0 4.5 1.3 5 4',
    performance: 'M13 3 5 13.5h6L10 21l9-11.5h-6.5Z',
    own: 'M4 20l1-4.5L15.5 5l3.5 3.5L8.5 19ZM13.5 7l3.5 3.5'
  }
  const READY = ['default', ...PRESETS] as const
</script>

<ul>
  {#each running === 'own' ? [...READY, running] : READY as name (name)}
    {const [title, text] = $derived(name === 'own' || name === 'default' ? agentText[name] : agentText.preset[name])}
    {const isRunning = $derived(name === running)}
    <li aria-current={isRunning}>
      <svg viewBox="0 0 24 24" aria-hidden="true"><path d={ICONS[name]} /></svg>
      <p><strong>{title}</strong> <span class="below muted small">{text}</span></p>
      <!-- The button stays, so that it keeps the focus when its program starts. -->
      <button
        class={['button', isRunning && 'plain']}
        type="button"
        aria-label="{isRunning ? agentText.running : agentText.runPreset} {title}"
        aria-disabled={isRunning || disabled}
        onclick={() => name === 'own' || isRunning || disabled || onrun(name)}
      >
        {isRunning ? agentText.running : agentText.runPreset}
      </button>
    </li>
  {/each}
</ul>

<style>
  li {
    display: grid;
    grid-template-columns: 22px minmax(0, 1fr) 5.25rem;
    align-items: center;
    gap: var(--gap-3);
    margin-inline: calc(-1 * var(--gap-2));
    padding: var(--gap-2);
    border: 2px solid transparent;
    border-radius: var(--radius-small);
  }
  [aria-current='true'] {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  [aria-current='true'] .muted {
    color: var(--text);
  }
  [aria-disabled='true'] {
    pointer-events: none;
  }
  .plain {
    color: var(--accent);
    font-weight: 700;
  }
  svg {
    width: 22px;
    height: 22px;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.8;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  @media (forced-colors: active) {
    [aria-current='false'] {
      border-color: Canvas;
    }
  }
</style>
