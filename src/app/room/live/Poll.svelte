<script lang="ts">
  import type { PollView } from '#shared/social/alliances'
  import { pollText as text } from '../../i18n/social/poll.ts'
  import { useApp } from '../../session/appContext.ts'
  import { Submission } from '../transactions/submission.svelte.ts'
  import SubmissionStatus from '../transactions/SubmissionStatus.svelte'
  import Bar from '../../ui/Bar.svelte'

  /** Shows the room's poll and its results, and takes the user's answer. */
  let { poll }: { poll: PollView } = $props()
  const { session } = useApp()
  const id = $props.id()

  const remainingBlocks = $derived(Math.max(0, poll.until - (session.node.status?.height ?? 0)))
  const totalVotes = $derived(poll.options.reduce((sum, { votes }) => sum + votes, 0))
  const submission = new Submission(session, ({ kind, fields }) => kind === 'custom' && fields.action !== 'poll')

  function answer(option: number): void {
    const shown = { question: poll.question, options: poll.options.map(each => each.text) }
    void submission.send({ kind: 'answer', option, poll: shown })
  }
</script>

<section class="stack" aria-labelledby={id}>
  <h3 {id}>
    <span class="small muted">{text.asks(poll.askedBy)}</span> <span class="below"><bdi>{poll.question}</bdi></span>
  </h3>
  <ul class="stack">
    {#each poll.options as option, i (i)}
      <li>
        <button
          class="button"
          type="button"
          aria-pressed={option.mine}
          disabled={remainingBlocks === 0}
          onclick={() => answer(i)}
        >
          <bdi>{option.text}</bdi>{#if option.mine}<span class="visually-hidden">, {text.yours}</span>{/if}
        </button>
        <Bar share={totalVotes === 0 ? 0 : option.votes / totalVotes} />
        <span class="small">{text.votes(option.votes)}</span>
      </li>
    {/each}
  </ul>
  <p class="muted small">{remainingBlocks > 0 ? text.open(remainingBlocks) : text.over}</p>
  <SubmissionStatus {submission} isDescribed />
</section>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 2fr) minmax(0, 1fr) 4.5rem;
    align-items: center;
    gap: var(--gap-2);
  }
  .button {
    justify-content: start;
    text-align: start;
  }
  [aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
</style>
