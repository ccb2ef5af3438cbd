<script lang="ts">
  import type { Problem } from '#agent/config/toml'
  import { agentText } from '#app/i18n/agent/agent'
  import type { EditorProblem } from '#app/ui/editor/editorProblem'

  /** Lists what is wrong with the draft. Each problem leads to its line. */
  let {
    config,
    script,
    ongoto
  }: {
    config: readonly Problem[]
    script: readonly EditorProblem[]
    ongoto: (where: 'toml' | 'script', line: number | null) => void
  } = $props()
  const text = agentText.editor
  const count = $derived(config.length + script.length)
</script>

<div class="small" aria-live="polite">
  <p class={count === 0 ? 'muted' : 'error'}>{text.problems(count)}</p>
  <ul>
    {#each config as problem, i (i)}
      <li class={problem.severity}>
        <button class="link" type="button" onclick={() => ongoto('toml', problem.line)}>
          {[text.goTo(problem.line), problem.key].filter(part => part !== '').join(', ') || text.toml}
        </button>
        {problem.message}
      </li>
    {/each}
    {#each script as problem, i (i)}
      <li class="error">
        <button class="link" type="button" onclick={() => ongoto('script', problem.line)}>{text.script}</button>
        {problem.message}
      </li>
    {/each}
  </ul>
</div>

<style>
  li {
    overflow-wrap: anywhere;
  }
  .link {
    color: var(--bad);
    font-weight: 650;
  }
  .warning .link {
    color: var(--warn);
  }
</style>
