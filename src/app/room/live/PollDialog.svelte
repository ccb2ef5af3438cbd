<script lang="ts">
  import { pollText as text } from '../../i18n/social/poll.ts'
  import { useApp } from '../../session/appContext.ts'
  import Dialog from '../../ui/Dialog.svelte'
  import { Submission } from '../transactions/submission.svelte.ts'
  import SubmissionStatus from '../transactions/SubmissionStatus.svelte'

  /** Starts a poll. It stays open until the question is final, so that one that fails can be sent again. */
  let { onclose }: { onclose: () => void } = $props()
  const { session } = useApp()
  const id = $props.id()

  /** The poll limits, which mirror those in core/limits.ts. The lengths are in characters. */
  const MAX_OPTIONS = 6
  const MAX_QUESTION_LENGTH = 140
  const MAX_OPTION_LENGTH = 40

  let question = $state('')
  const options = $state(['', ''])
  const submission = new Submission(session, ({ kind, fields }) => kind === 'custom' && fields.action === 'poll')
  $effect(() => {
    if (submission.isFinal) onclose()
  })

  function ask(event: SubmitEvent) {
    event.preventDefault()
    const answers = options.map(option => option.trim()).filter(option => option !== '')
    void submission.send({ kind: 'poll', question: question.trim(), options: answers })
  }
</script>

<Dialog title={text.heading} {onclose}>
  <form class="stack" onsubmit={ask}>
    <p class="muted small">{text.lead}</p>
    <label for={id}>{text.question}</label>
    <input {id} dir="auto" maxlength={MAX_QUESTION_LENGTH} required autocomplete="off" bind:value={question} />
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
      {#if options.length < MAX_OPTIONS}
        <button class="button" type="button" onclick={() => options.push('')}>
          {text.more}
        </button>
      {/if}
    </p>
    <SubmissionStatus {submission} />
  </form>
</Dialog>
