<script lang="ts">
  import { tick } from 'svelte'
  import type { OwnQuestion, PreparedList } from '#shared/classroom/classroom'
  import { partsOf } from '#shared/classroom/questionParts'
  import { editorText } from '#app/i18n/class/questionEditor'
  import { returnFocus } from '#app/ui/returnFocus'
  import type { ClassClient } from '../classClient.svelte.ts'
  import { letterOf } from './letterOf.ts'
  import QuestionDetails from './QuestionDetails.svelte'
  import QuestionEditor from './QuestionEditor.svelte'
  import { loadUnsaved } from './unsavedText.ts'

  interface Props {
    client: ClassClient
    questions: PreparedList['questions']
    onask: (question: OwnQuestion) => Promise<boolean>
  }
  /** The editor of the teacher's own questions, and the saved ones, each with a button that asks it. */
  let { client, questions, onask }: Props = $props()
  const preparedText = editorText.prepared
  let isEditing = $state(loadUnsaved(true) !== null)
  const showUnsavedText = (details: HTMLDetailsElement) => {
    if ((loadUnsaved(true) ?? loadUnsaved(false)) !== null) details.open = true
  }
  let card: HTMLElement
  let editButton = $state<HTMLButtonElement>()
  const asked = $derived(questions.filter(({ isAsked }) => isAsked).length)

  async function openEditor() {
    isEditing = true
    await tick()
    card.querySelector<HTMLElement>(':scope > form textarea')?.focus()
  }

  async function closeEditor() {
    isEditing = false
    await tick()
    returnFocus(editButton, card.querySelector('form'))
  }
</script>

<details class="card" bind:this={card} {@attach showUnsavedText}>
  <summary>
    <strong>{preparedText.title}</strong>
    {#if questions.length > 0}<span class="small muted">{preparedText.progress(asked, questions.length)}</span>{/if}
  </summary>
  <div hidden={isEditing}><QuestionEditor {client} saved={questions} {onask} onclose={closeEditor} /></div>
  {#if isEditing}
    <QuestionEditor {client} saved={questions} replaces onclose={closeEditor} />
  {:else if questions.length > 0}
    <p class="saved flow apart">
      <strong>{preparedText.editLabel}</strong>
      <button class="button" type="button" bind:this={editButton} onclick={openEditor}>{preparedText.edit}</button>
    </p>
    <ol>
      {#each questions as question, i (i)}
        {const { correct, isAsked, options, text } = $derived(question)}
        <li class={{ isAsked }}>
          <div>
            <p>
              <strong>{i + 1}. <bdi>{partsOf(text).heading}</bdi></strong>{#if isAsked}
                &ensp;<span class="small tag">
                  {preparedText.asked}
                </span>
              {/if}
            </p>
            <QuestionDetails {text} />
            <p class="small muted options">
              {#each options as option, k (k)}
                <span class={{ good: k === correct }}>
                  {letterOf(k)}) <bdi>{option}</bdi>{#if k === correct}&nbsp;✓&nbsp;{preparedText.correct}{/if}
                </span>
              {/each}
            </p>
          </div>
          <button
            class="button"
            type="button"
            aria-label={isAsked ? preparedText.askNumberAgain(i + 1) : preparedText.askNumber(i + 1)}
            disabled={client.board?.experiment !== null}
            onclick={() => onask(question)}
          >
            {isAsked ? preparedText.askAgain : preparedText.ask}
          </button>
        </li>
      {/each}
    </ol>
  {/if}
</details>

<style>
  summary span {
    margin-inline-start: var(--gap-2);
  }
  .saved {
    max-width: none;
    margin-top: var(--gap-5);
  }
  ol {
    margin-top: var(--gap-3);
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--gap-3);
    align-items: center;
    padding-block: var(--gap-2);
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  li p {
    max-width: none;
  }
  .isAsked strong {
    color: var(--muted);
  }
  .tag {
    padding-inline: 0.5em;
    border: 1px solid var(--edge);
    border-radius: 99px;
    white-space: nowrap;
  }
  .options {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--gap-4);
  }
  .good {
    color: var(--good);
    font-weight: 650;
  }
</style>
