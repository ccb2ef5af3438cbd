<script lang="ts">
  import { onMount } from 'svelte'
  import type { BlockDetail } from '#shared/views/chain'
  import { whyText } from '../../i18n/room/why.ts'
  import { useApp } from '../../session/appContext.ts'
  import { blockHref } from '../../session/navigation/routes.ts'
  import Dialog from '../../ui/Dialog.svelte'
  import { decisiveText } from '../chain/decisiveText.ts'
  import { goalFacts } from '../goals/goalFacts.ts'
  import { goalStep } from '../goals/goals.ts'
  import StepButton from '../goals/StepButton.svelte'
  import { buildAnswer } from './buildAnswer.ts'
  import LinkedText from './LinkedText.svelte'
  import { keepPlace, takePlace } from './readingPlace.ts'
  import { termLinker } from './termLinker.ts'
  import WhyStep from './WhyStep.svelte'

  /**
   * The panel that opens when the user presses a "Why?" button. It shows a one-sentence answer, the
   * steps that lead to the answer, and advice. It opens beside the ring of nodes so that the ring
   * stays visible. If the reader follows one of its links, Back opens it again.
   */
  let { onclose }: { onclose: () => void } = $props()
  const { overlay, router, session } = useApp()
  // The question is read once and does not change while the panel is open.
  const question = overlay.question!
  const hash = question.about === 'block' ? question.hash : null
  const entry = router.screenState
  const place = takePlace(entry, question)

  let sentence = $state<HTMLElement>()
  let hasLeft = false
  let detail = $state.raw<BlockDetail | null>(place?.detail ?? null)
  let hasFetched = $state(false)
  const known = $derived(hash === null ? undefined : session.view.blocks.get(hash))
  /**
   * Changes with the block's status or vote counts, so that the effect fetches its details again.
   */
  const trigger = $derived(`${known?.status ?? ''}/${known?.notarisedWeight ?? 0}/${known?.finalisedWeight ?? 0}`)
  const answer = $derived(buildAnswer(question, session, detail))
  const linked = $derived.by(() => {
    const link = termLinker()
    return {
      sentence: link(`${answer?.sentence ?? ''} ${(detail && decisiveText(session.view, detail)) ?? ''}`),
      steps: (answer?.steps ?? []).map(step => ({ step, title: link(step.title), text: link(step.text ?? '') })),
      help: link(answer?.help ?? '')
    }
  })
  const facts = $derived(question.about === 'me' ? goalFacts(session) : null)
  const action = $derived(facts && goalStep('vote', facts).action)

  /** The Live screen shows the progress towards voting. */
  function showProgress() {
    onclose()
    router.go('#/')
  }

  function leave() {
    const dialog = sentence?.closest('dialog')
    if (dialog) {
      const folds = [...dialog.querySelectorAll('details')].map(({ open }) => open)
      keepPlace({ router, overlay }, entry, { question, detail, scrollTop: dialog.scrollTop, folds })
    }
    hasLeft = true
    onclose()
  }

  /** A removed dialog reports its closing late, when the answer of another history entry may be open. */
  function close() {
    if (!hasLeft) onclose()
  }

  /** On the block's own screen, the link changes no address. */
  function showDetails(href: string) {
    if (location.hash === href) onclose()
  }

  onMount(() => {
    const dialog = sentence?.closest('dialog')
    if (place === undefined || !dialog) return
    for (const [i, fold] of dialog.querySelectorAll('details').entries()) fold.open = place.folds[i] ?? false
    dialog.scrollTop = place.scrollTop
  })

  $effect(() => {
    void trigger
    if (hash === null) return
    let isCurrent = true
    void session.block(hash).then(result => {
      if (!isCurrent) return
      if (result.ok) detail = result.value
      hasFetched = true
    })
    return () => (isCurrent = false)
  })
</script>

<svelte:window onhashchange={leave} />

{#if answer !== null}
  <Dialog title={answer.question} aside={answer.steps.length > 0} onclose={close}>
    <p class="sentence" bind:this={sentence}><LinkedText pieces={linked.sentence} /></p>
    {#if answer.steps.length > 0}
      <ol>
        {#each linked.steps as step, i (i)}<WhyStep {...step} {detail} />{/each}
      </ol>
    {/if}
    {#if answer.help !== null}
      <p class="help"><strong>{whyText.help}</strong> <LinkedText pieces={linked.help} /></p>
    {/if}
    {#if action}
      <p class="flow"><StepButton {action} primary onact={showProgress} /></p>
    {/if}
    {#if hash !== null && detail !== null}
      <p>
        <a class="button" href={blockHref(hash)} onclick={() => showDetails(blockHref(hash))}>{whyText.details}</a>
      </p>
    {/if}
  </Dialog>
{:else if hasFetched || hash === null}
  <Dialog title={whyText.gone} onclose={close}><p>{whyText.goneNote}</p></Dialog>
{/if}

<style>
  .sentence {
    color: var(--muted);
    font-size: var(--step-1);
    overflow-wrap: anywhere;
  }
  .help {
    padding: var(--gap-3) var(--gap-4);
    border-radius: var(--radius);
    background: var(--accent-soft);
  }
</style>
