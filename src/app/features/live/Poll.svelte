<script lang="ts">
  import type { TransactionIntent } from '../../../bridge/api'
  import { pollText as text } from '../../i18n/poll'
  import { useApp } from '../../shell/appContext'
  import Bar from '../../ui/Bar.svelte'

  /**
   * Shows the room's poll and its results. While no poll is open, it offers a form to start one.
   */
  const { session, announcer } = useApp()
  const id = $props.id()

  /** The poll limits, which mirror those in core/limits.ts. The lengths are in characters. */
  const MAX_OPTIONS = 6
  const MAX_QUESTION_LENGTH = 140
  const MAX_OPTION_LENGTH = 40

  const social = $derived(session.node.social)
  const poll = $derived(social?.poll ?? null)
  const remainingBlocks = $derived(poll === null ? 0 : Math.max(0, poll.until - (session.node.status?.height ?? 0)))
  const totalVotes = $derived(poll?.options.reduce((sum, { votes }) => sum + votes, 0) ?? 0)
  let question = $state('')
  let options = $state(['', ''])
  let failure = $state('')

  async function submit(intent: TransactionIntent, done: string): Promise<boolean> {
    const result = await session.tab.submit(intent)
    failure = result.ok ? '' : result.message
    if (result.ok) announcer.announceNow(done)
    return result.ok
  }
  async function ask(event: SubmitEvent) {
    event.preventDefault()
    const answers = options.map(option => option.trim()).filter(option => option !== '')
    if (!(await submit({ kind: 'poll', question: question.trim(), options: answers }, text.sent))) return
    question = ''
    options = ['', '']
  }
</script>

{#if social !== null}
  <section class="card stack" aria-labelledby="{id}-title">
    {#if poll}
      <h2 id="{id}-title">
        <span class="small muted">{text.asks(poll.askedBy)}</span> <span class="below"><bdi>{poll.question}</bdi></span>
      </h2>
      <ul class="stack">
        {#each poll.options as option, i (i)}
          <li>
            <button
              class="button"
              type="button"
              aria-pressed={option.mine}
              disabled={remainingBlocks === 0}
              onclick={() => submit({ kind: 'answer', option: i }, text.answered)}
              ><bdi>{option.text}</bdi>{#if option.mine}<span class="visually-hidden">, {text.yours}</span>{/if}</button
            >
            <Bar share={totalVotes === 0 ? 0 : option.votes / totalVotes} />
            <span class="small">{text.votes(option.votes)}</span>
          </li>
        {/each}
      </ul>
      <p class="muted small">{remainingBlocks > 0 ? text.open(remainingBlocks) : text.over}</p>
    {/if}
    {#if remainingBlocks === 0}
      <details>
        <summary id={poll ? undefined : `${id}-title`}><strong>{text.heading}</strong></summary>
        <form class="stack" onsubmit={ask}>
          <p class="muted small">{text.lead}</p>
          <label for="{id}-question">{text.question}</label>
          <input
            id="{id}-question"
            dir="auto"
            maxlength={MAX_QUESTION_LENGTH}
            required
            autocomplete="off"
            bind:value={question}
          />
          {#each options as _, i (i)}
            <input
              dir="auto"
              maxlength={MAX_OPTION_LENGTH}
              required={i < 2}
              autocomplete="off"
              aria-label={text.option(i + 1)}
              placeholder={text.option(i + 1)}
              bind:value={options[i]}
            />
          {/each}
          <p class="actions">
            <button class="button primary" type="submit">{text.send}</button>
            {#if options.length < MAX_OPTIONS}<button class="button" type="button" onclick={() => options.push('')}
                >{text.more}</button
              >{/if}
          </p>
        </form>
      </details>
    {/if}
    {#if failure !== ''}<p class="error" role="alert">{failure}</p>{/if}
  </section>
{/if}

<style>
  h2 {
    overflow-wrap: anywhere;
  }
  li {
    display: grid;
    grid-template-columns: minmax(8rem, 16rem) minmax(0, 1fr) 5.5rem;
    align-items: center;
    gap: var(--gap-3);
  }
  li .button {
    justify-content: start;
    overflow-wrap: anywhere;
    text-align: start;
  }
  [aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  form {
    max-width: 36rem;
  }
</style>
