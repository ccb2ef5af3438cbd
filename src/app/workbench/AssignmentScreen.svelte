<script lang="ts">
  import { parseAssignment, readAssignmentLink } from '#shared/workbench/assignment'
  import { assignmentText as text } from '#app/i18n/lab/assignment'
  import { workbenchText } from '#app/i18n/lab/workbench'
  import { saveFile } from '#app/ui/saveFile'
  import AssignmentBody from './AssignmentBody.svelte'
  import CodeText from '../ui/CodeText.svelte'
  import OpenFileButton from './OpenFileButton.svelte'
  import { ASSIGNMENT_ADDRESS, assignmentAddress } from './sharing.ts'

  /** Shows the assignment in the address. Without one, it tells a teacher how to write one. */
  let { packed }: { packed: string | null } = $props()

  const FILES = import.meta.glob<string>('/public/assignments/*.toml', {
    query: '?raw',
    import: 'default',
    eager: true
  })
  const examples = Object.entries(FILES).flatMap(([path, file]) => {
    const parsed = parseAssignment(file)
    return parsed.ok ? { ...parsed.value, fileName: path.split('/').at(-1)! } : []
  })

  const address = $derived(packed === null ? null : `${ASSIGNMENT_ADDRESS}/${packed}`)
  let notice = $state<string | null>(null)
  $effect(() => {
    void address
    notice = null
  })
</script>

{#snippet openButton()}
  <OpenFileButton
    onopen={opened => (notice = typeof opened === 'string' ? workbenchText.openProblems[opened] : text.notAssignment)}
  />
{/snippet}

{#if address === null}
  <h1 tabindex="-1">{text.heading}</h1>
  <p>{text.lead}</p>
  <ol class="stack">
    {#each text.steps as step (step)}
      <li><CodeText text={step} /></li>
    {/each}
  </ol>
  <div class="actions">{@render openButton()}</div>
  {#if notice !== null}<p class="caution" role="alert">{notice}</p>{/if}
  <h2>{text.examples}</h2>
  <div class="examples">
    {#each examples as example (example.title)}
      <section class="card stack" aria-label={example.title}>
        <h3>{example.title}</h3>
        <p><CodeText text={example.task.split('\n')[0]!} /></p>
        <div class="actions">
          {#await assignmentAddress(example.text) then href}<a class="button primary" {href}>{text.tryIt}</a>{/await}
          <button
            class="button"
            type="button"
            onclick={() => saveFile(example.fileName, example.text, 'application/toml')}
          >
            {text.download}
          </button>
        </div>
      </section>
    {/each}
  </div>
{:else}
  {#await readAssignmentLink(address) then parsed}
    {#if parsed.ok}
      <AssignmentBody assignment={parsed.value} {address} />
    {:else}
      <h1 tabindex="-1">{text.cannotOpen}</h1>
      <p class="caution" role="alert">{notice ?? parsed.message}</p>
      <div class="actions">
        {@render openButton()}
        <a class="button" href={ASSIGNMENT_ADDRESS}>{text.heading}</a>
      </div>
    {/if}
  {/await}
{/if}

<style>
  ol {
    max-width: 46rem;
    padding-inline-start: var(--gap-5);
    list-style: decimal;
  }
  .examples {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 20rem), 1fr));
    gap: var(--gap-4);
    max-width: 60rem;
  }
  .card {
    grid-template-rows: auto 1fr auto;
  }
  .caution {
    overflow-wrap: anywhere;
  }
</style>
