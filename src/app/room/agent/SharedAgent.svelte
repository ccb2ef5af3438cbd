<script lang="ts">
  import type { AgentProgram } from '#agent/config/config'
  import { parseConfig } from '#agent/config/toml'
  import { agentText } from '../../i18n/agent/agent.ts'
  import { unpackAgent } from './agentLink.ts'
  import CodeEditor from '../../ui/editor/CodeEditor.svelte'

  /**
   * Previews an agent that was shared by link. Nothing runs until the user opens it in the editor
   * and starts it.
   */
  let {
    packed,
    ontake,
    ondiscard
  }: { packed: string; ontake: (program: AgentProgram) => void; ondiscard: () => void } = $props()
  const text = agentText.shared
  const unpacked = $derived(unpackAgent(packed))
</script>

<section class="card stack wide" aria-label={text.heading}>
  <h2>{text.heading}</h2>
  {#await unpacked}
    <p class="muted">{text.loading}</p>
  {:then program}
    {#if program === null}
      <p role="alert">{text.damaged}</p>
      <div class="actions"><button class="button" type="button" onclick={ondiscard}>{text.discard}</button></div>
    {:else}
      {const { config, problems } = $derived(parseConfig(program.toml))}
      <p>{text.note}</p>
      {#if program.script !== null && config !== null && config.script.spendLimit > 0}
        <p class="caution">
          {text.spends(String(config.script.spendLimit / 1000))}
        </p>
      {/if}
      <h3>{text.toml}</h3>
      <CodeEditor value={program.toml} language="toml" label={text.toml} {problems} readonly />
      {#if program.script !== null}
        <h3>{text.script}</h3>
        <CodeEditor value={program.script} language="javascript" label={text.script} readonly />
      {/if}
      <div class="actions">
        <button class="button primary" type="button" onclick={() => ontake(program)}>{text.take}</button>
        <button class="button" type="button" onclick={ondiscard}>{text.discard}</button>
      </div>
    {/if}
  {/await}
</section>

<style>
  section {
    border-color: var(--accent);
  }
</style>
