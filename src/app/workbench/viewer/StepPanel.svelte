<script lang="ts">
  import { viewerText } from '#app/i18n/lab/workbenchViewer'
  import Panel from '../../lab/Panel.svelte'
  import MessageText from './MessageText.svelte'
  import { changedPart, describeStep } from './narration.ts'
  import type { RunPlayback } from './runPlayback.svelte.ts'

  /** What the current step's handler received and did. */
  let { playback, onmessage }: { playback: RunPlayback; onmessage: (index: number) => void } = $props()

  const { step: text } = viewerText
  const { run, at: current } = $derived(playback)
  const { steps, messages, instances, error } = $derived(run.trace)
  const { at, instance, event, timers, output, changes } = $derived(steps[current]!)
  const before = $derived(run.stateAfter(current - 1)[instance]!.fields)
  const changed = $derived(Object.entries(changes))
  const sent = $derived([...messages.entries()].filter(([, message]) => message.sentInStep === current))
  const decisions = $derived(run.decisions.filter(({ step }) => step === current))
</script>

<Panel title={describeStep(run, current)} node={instances[instance]!.id}>
  <p class="muted">
    {text.place(current + 1, steps.length, viewerText.time(at))}{#if !run.isCause(current)}{` · ${text.notCause}`}{/if}
  </p>
  {#each decisions as { value, slot, isWrong }, i (i)}
    <p class={isWrong ? 'error' : 'decision'}>{text.decides(value, slot)}</p>
  {/each}
  {#if error?.step === current}
    <p class="error">{viewerText.error(error.message, error.line)}</p>
  {:else if event.kind !== 'crash' && changed.length + sent.length + timers.length + decisions.length === 0}
    <p>{text.ignored}</p>
  {/if}
  <dl>
    {#if event.kind === 'receive'}
      {const { message } = $derived(event)}
      <dt><button class="link" type="button" onclick={() => onmessage(message)}>{text.received}</button></dt>
      <dd><MessageText message={messages[message]!} /></dd>
    {/if}
    {#if output.length > 0}
      <dt>{text.output}</dt>
      <dd><code class="output">{output.join('\n')}</code></dd>
    {/if}
    {#if changed.length > 0}
      <dt>{text.changed}</dt>
      <dd>
        {#each changed as [field, value] (field)}
          {const part = $derived(changedPart(before.get(field) ?? '', value ?? text.gone))}
          <code class="below">
            {field}: {part.before}{#if part.removed}<del>{part.removed}</del>{/if}{part.removed && part.added
              ? ' → '
              : ''}{#if part.added}<ins>{part.added}</ins>{/if}{part.after}
          </code>
        {/each}
      </dd>
    {/if}
    {#if sent.length > 0}
      <dt>{text.sent}</dt>
      <dd class="sent">
        {#each sent as [index, { type, to }] (index)}
          <button class="link" type="button" onclick={() => onmessage(index)}>{text.to(type, run.nameOf(to))}</button>
        {/each}
      </dd>
    {/if}
    {#if timers.length > 0}
      <dt>{text.timers}</dt>
      <dd>{timers.map(({ name, ms }) => text.timer(name, ms)).join(', ')}</dd>
    {/if}
  </dl>
</Panel>

<style>
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: baseline;
    gap: var(--gap-1) var(--gap-2);
  }
  dt,
  del {
    color: var(--muted);
  }
  ins {
    background: var(--accent-soft);
    text-decoration: none;
  }
  .decision {
    color: var(--good);
    font-weight: 600;
  }
  .output {
    white-space: pre-wrap;
  }
  .sent {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--gap-3);
  }
</style>
