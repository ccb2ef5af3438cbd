<script lang="ts">
  import type { ChannelMessage } from '#bridge/apps/channels'
  import type { Member } from '#library/frame/messages'
  import { appText } from '../../i18n/room/apps'
  import { copiesDiffer, type ActionLog } from './actionLog.svelte'
  import ActionRow from './ActionRow.svelte'

  /** Lists an application's errors with their lines of `html`, and its actions. `names` replace those on the chain. */
  let { log, html, names = [] }: { log: ActionLog; html: string; names?: readonly Member[] } = $props()
  const text = appText.log
  /** The rows that are drawn at first, and that each press adds. */
  const PAGE_ROWS = 50
  /** A minified file is one endless line. */
  const MAX_QUOTED_LENGTH = 200

  let shownRows = $state(PAGE_ROWS)
  let chosenSender = $state('')
  const lines = $derived(html.split('\n'))
  const nameByKey = $derived(new Map(names.map(({ publicKey, name }) => [publicKey, name])))
  const nameOf = ({ sender, name }: ChannelMessage) => nameByKey.get(sender) ?? name
  const firstDifference = $derived(log.actions.find(copiesDiffer))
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
  {#if log.problems.length > 0}
    <h2>{text.errors}</h2>
    {#each log.problems as problem (problem)}
      <div class="problem small" role="alert">
        {#if problem.line !== null}
          <strong>{appText.frame.line(problem.line)}</strong>
          <code>{lines[problem.line - 1]?.trim().slice(0, MAX_QUOTED_LENGTH)}</code>
        {/if}
        <p>{problem.text}</p>
      </div>
    {/each}
  {/if}
  <div class="flow apart">
    <h2>{text.heading}</h2>
    <span class="small muted">{log.actions.length === 0 ? text.empty : text.count(log.actions.length)}</span>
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
      <ActionRow {action} name={nameOf(action.message)} {nameByKey} />
    {/each}
  </ol>
  {#if matching.length > shownRows}
    <button class="button" type="button" onclick={() => (shownRows += PAGE_ROWS)}>{text.older}</button>
  {/if}
</section>

<style>
  section {
    align-content: start;
    overflow-y: auto;
    height: 100%;
    padding: var(--gap-3);
  }
  .problem {
    padding: var(--gap-2) var(--gap-3);
    border-inline-start: 4px solid var(--bad);
    border-radius: var(--radius-small);
    background: var(--bad-soft);
    overflow-wrap: anywhere;
  }
</style>
