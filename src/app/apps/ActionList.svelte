<script lang="ts">
  import type { ChannelMessage } from '#shared/apps/channels'
  import type { Member } from '#library/frame/messages'
  import { appText } from '../i18n/room/apps.ts'
  import { copiesDiffer, hasVerdictChanged, type ActionLog, type LoggedAction } from './actionLog.svelte.ts'
  import ActionRow from './ActionRow.svelte'
  import ProblemQuote from './ProblemQuote.svelte'

  interface Props {
    log: ActionLog
    html: string
    /** They replace the names on the chain. */
    names?: readonly Member[]
    /** The number of actions after which the screen shows the players. Undefined if it cannot show the past. */
    rewoundTo?: number | null
  }
  /** Lists an application's errors with their lines of `html`, what it has printed, and its actions. */
  let { log, html, names = [], rewoundTo = $bindable() }: Props = $props()
  const text = appText.log
  /** The rows that are drawn at first, and that each press adds. */
  const PAGE_ROWS = 50

  let shownRows = $state(PAGE_ROWS)
  let chosenSender = $state('')
  const lines = $derived(html.split('\n'))
  const nameByKey = $derived(new Map(names.map(({ publicKey, name }) => [publicKey, name])))
  const nameOf = ({ sender, name }: ChannelMessage) => nameByKey.get(sender) ?? name
  const firstDifference = $derived(log.actions.find(copiesDiffer))
  const firstChange = $derived(log.actions.find(hasVerdictChanged))
  const replayed = $derived(log.actions.filter(({ before, verdicts }) => before && Object.keys(verdicts).length > 0))
  const summary = $derived.by(() => {
    if (log.actions.length > 0) return text.count(log.actions.length)
    return log.replayed.length > 0 ? text.toReplay(log.replayed.length) : text.empty
  })
  const rewindTo = (action: LoggedAction) => (rewoundTo = log.actions.indexOf(action) + 1)
  const matching = $derived(log.actions.filter(({ message }) => chosenSender === '' || message.sender === chosenSender))
  const senders = $derived.by(() => {
    const byKey: Record<string, { message: ChannelMessage; count: number }> = {}
    for (const { message } of log.actions) (byKey[message.sender] ??= { message, count: 0 }).count++
    return Object.values(byKey)
  })
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section class="card stack" aria-label={text.heading} tabindex="0">
  {#if firstDifference}<p class="caution" role="alert">{text.differ(firstDifference.message.index)}</p>{/if}
  {#if firstChange}
    <p class="caution" role="status">
      {text.changed(replayed.length, firstChange.message.index)}
      <button class="link" type="button" onclick={() => rewindTo(firstChange)}>{text.showChange}</button>
    </p>
  {:else if replayed.length > 0}
    <p class="small muted" role="status">{text.replayed(replayed.length)}</p>
  {/if}
  {#if log.problems.length > 0}
    <h2>{text.errors}</h2>
    {#each log.problems as problem (problem)}
      <div class="problem small" role="alert">
        {#if problem.line !== null}
          <ProblemQuote source={lines[problem.line - 1] ?? ''} line={problem.line} column={problem.column ?? null} />
        {/if}
        <p>{problem.text}</p>
      </div>
    {/each}
  {/if}
  {#if log.lines.length > 0}
    <h2>{text.console}</h2>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="console small" role="log" aria-live="off" aria-label={text.console} tabindex="0">
      {#each log.lines.toReversed() as line (line)}
        <p><span class="muted">{line.player}:</span> <code>{line.text}</code></p>
      {/each}
    </div>
  {/if}
  <div class="flow apart">
    <h2>{text.heading}</h2>
    <span class="small muted">{summary}</span>
  </div>
  {#if senders.length > 2}
    <select aria-label={text.sender} bind:value={chosenSender}>
      <option value="">{text.everyone}</option>
      {#each senders as { message, count } (message.sender)}
        <option value={message.sender}>{text.senderChoice(nameOf(message), count)}</option>
      {/each}
    </select>
  {/if}
  <ol>
    {#each matching.slice(-shownRows).reverse() as action (action.key)}
      <ActionRow
        {action}
        name={nameOf(action.message)}
        {nameByKey}
        isFirstChange={action === firstChange}
        isShown={action === log.actions[(rewoundTo ?? 0) - 1]}
        onrewind={rewoundTo === undefined ? undefined : () => rewindTo(action)}
      />
    {/each}
  </ol>
  {#if matching.length > shownRows}
    <button class="button" type="button" onclick={() => (shownRows += PAGE_ROWS)}>{text.older}</button>
  {/if}
</section>

<style>
  section {
    position: relative;
    grid-auto-rows: max-content;
    align-content: start;
    overflow-y: auto;
    height: 100%;
    padding: var(--gap-3);
  }
  .console {
    overflow-y: auto;
    height: 5rem;
    padding-inline: var(--gap-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-small);
    overflow-wrap: anywhere;
  }
  .problem {
    padding: var(--gap-2) var(--gap-3);
    border-inline-start: 4px solid var(--bad);
    border-radius: var(--radius-small);
    background: var(--bad-soft);
    overflow-wrap: anywhere;
  }
</style>
