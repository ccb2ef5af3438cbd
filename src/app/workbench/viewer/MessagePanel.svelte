<script lang="ts">
  import { viewerText } from '#app/i18n/lab/workbenchViewer'
  import Panel from '../../lab/Panel.svelte'
  import MessageText from './MessageText.svelte'
  import type { RunPlayback } from './runPlayback.svelte.ts'

  /** The selected message: its fields, its fate, and links to the steps at its ends. */
  let { playback, index, onleave }: { playback: RunPlayback; index: number; onleave: (step: number) => void } = $props()

  const { message: text } = viewerText
  const { run } = $derived(playback)
  const message = $derived(run.trace.messages[index]!)
  const fate = $derived(run.fateOf(message))
</script>

<Panel
  title={text.title(message.type, run.nameOf(message.from), run.nameOf(message.to))}
  node={run.trace.instances[message.from]!.id}
  onclose={() => onleave(playback.at)}
>
  <MessageText {message} />
  {#if message.fault !== null}
    <p class="caution">{text.fault(message.fault + 1, run.trace.faultDescriptions[message.fault]!)}</p>
  {/if}
  <p class="flow">
    <button class="link" type="button" onclick={() => onleave(message.sentInStep)}>
      {text.sent(viewerText.time(message.sentAt))}
    </button>
    {#if fate === 'received'}
      <button class="link" type="button" onclick={() => onleave(message.receivedInStep!)}>
        {text.received(viewerText.time(message.arrivesAt!))}
      </button>
    {:else}
      {text.fates[run.isOmitted(message) ? 'omitted' : fate]}
    {/if}
  </p>
</Panel>
