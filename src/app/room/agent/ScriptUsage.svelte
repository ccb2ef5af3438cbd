<script lang="ts">
  import { SCRIPT_MEMORY_BYTES } from '#agent/script/view'
  import type { ScriptStatus } from '#shared/views/agents'
  import { agentText } from '../../i18n/agent/agent.ts'
  import { percent } from '../../i18n/format.ts'
  import { blockHref } from '../../session/navigation/routes.ts'
  import UsageMeter from './UsageMeter.svelte'

  /** Shows the running script's latest note, its problems and its use of the sandbox. */
  let { script, onstop }: { script: ScriptStatus; onstop: () => void } = $props()
  const text = agentText.now
</script>

<div class={{ script: true, stopped: script.state === 'stopped' }}>
  <div class="flow apart">
    <div>
      <h3>{text.script}: {script.state === 'running' ? text.scriptRunning : text.scriptStopped}</h3>
      <p class="muted small">
        {text.calls(script.decisions, script.failures)}{#if script.lastHeight !== null}
          , <a href={blockHref(script.lastHeight)}>#{script.lastHeight}</a>
          {text.elapsed(script.wallMs)}
        {/if}
      </p>
    </div>
    {#if script.state === 'running'}<button class="button" type="button" onclick={onstop}>{text.stop}</button>{/if}
  </div>
  {#if script.note !== ''}<p class="note">“{script.note}”</p>{/if}
  <div class="meters">
    <UsageMeter name={text.fuel} permille={script.fuelMilli} value={percent(script.fuelMilli)} />
    <UsageMeter
      name={text.memory}
      permille={Math.round((1000 * script.memoryBytes) / SCRIPT_MEMORY_BYTES)}
      value={text.memoryValue(script.memoryBytes, SCRIPT_MEMORY_BYTES)}
    />
    {#if script.spendLimit > 0}
      <UsageMeter
        name={text.spent}
        permille={Math.round((1000 * script.spent) / script.spendLimit)}
        value={text.spentValue(String(script.spent / 1000), String(script.spendLimit / 1000))}
      />
    {/if}
  </div>
  {#if script.problem !== null}<p class="problem" role="status">{text.problem}: {script.problem}</p>{/if}
</div>

<style>
  .script {
    display: grid;
    gap: var(--gap-2);
    padding-top: var(--gap-3);
    border-top: 1px solid var(--line);
  }
  .script a {
    display: inline-block;
    min-height: 24px;
  }
  .meters {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 16rem), 1fr));
    gap: var(--gap-2) var(--gap-5);
  }
  .note {
    overflow-wrap: anywhere;
  }
  .problem {
    padding: var(--gap-2) var(--gap-3);
    border-radius: var(--radius-small);
    background: var(--warn-soft);
    color: var(--warn);
    overflow-wrap: anywhere;
  }
  .stopped .problem {
    background: var(--bad-soft);
    color: var(--bad);
  }
</style>
