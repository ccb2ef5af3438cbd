<script lang="ts">
  import { pollText as text } from '../../i18n/poll'
  import { useApp } from '../../shell/appContext'
  import { Submission } from '../transactions/submission.svelte'
  import SubmissionStatus from '../transactions/SubmissionStatus.svelte'
  import Bar from '../../ui/Bar.svelte'

  /**
   * Shows the room's poll and its results. While no poll is open, it offers a form to start one.
   */
  const { session } = useApp()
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
  const submission = new Submission(session, ({ kind }) => kind === 'custom')
  const sent = $derived(submission.transaction?.kind === 'custom' ? submission.transaction.fields : null)

  // The question stays in the form until it is final, so that the user can send it again if it fails.
  const isAsked = $derived(submission.isFinal && sent?.action === 'poll')
  $effect(() => {
    if (isAsked) [question, options] = ['', ['', '']]
  })

  function ask(event: SubmitEvent) {
    event.preventDefault()
    const answers = options.map(option => option.trim()).filter(option => option !== '')
    void submission.send({ kind: 'poll', question: question.trim(), options: answers })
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
              onclick={() => submission.send({ kind: 'answer', option: i })}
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
            <button class="button primary" type="submit" disabled={submission.isPending}>{text.send}</button>
            {#if options.length < MAX_OPTIONS}<button class="button" type="button" onclick={() => options.push('')}
                >{text.more}</button
              >{/if}
          </p>
        </form>
      </details>
    {/if}
    <SubmissionStatus {submission} isDescribed />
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
