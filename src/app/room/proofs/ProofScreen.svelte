<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import type { CheckedProof } from '#shared/api'
  import { plainTextOf } from '#shared/text/fileText'
  import { parsePastedBlock, extractPastedJson } from '#core/encoding/pastedText'
  import { createBootstrap } from '../../session/bootstrap.ts'
  import { declaredServer } from '../../session/declaredServer.ts'
  import { useApp } from '../../session/appContext.ts'
  import { byCheckpointText } from '../../i18n/chain/finalisedBy.ts'
  import { proofText } from '../../i18n/chain/proof.ts'
  import { proofHref, type Route } from '../../session/navigation/routes.ts'
  import { shortHash } from '../../i18n/format.ts'
  import { pickedFiles } from '../../ui/pickedFiles.ts'
  import { awaitProof } from './awaitProof.ts'
  import { namedProof } from './namedProof.ts'
  import { proofOrigin } from './proofOrigin.ts'
  import { flipByte, isAlterable, provedBlock } from './proofSteps.ts'
  import { saveFile } from '../../ui/saveFile.ts'
  import CopyButton from '../../ui/CopyButton.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'
  import DisclosureList from '../../ui/DisclosureList.svelte'
  import WayBack from '../../ui/WayBack.svelte'
  import MessageText from '../transactions/MessageText.svelte'
  import ProofBacking from './ProofBacking.svelte'
  import ProofOutline from './ProofOutline.svelte'
  import ProofSharing from './ProofSharing.svelte'
  import ProofStepList from './ProofStepList.svelte'
  import ProofTerms from './ProofTerms.svelte'
  import ProvedValue from './ProvedValue.svelte'
  import { VERBATIM } from '../../ui/verbatim.ts'
  import '../../ui/cards.css'

  /**
   * The largest proof file that is read. The checker accepts eight million characters, and Windows
   * may have saved each as two bytes.
   */
  const MAX_FILE_BYTES = 16 * 1024 * 1024

  /** The subject that opens a stored proof, for visitors whose tab is not a node. */
  const EXAMPLE = 'example'

  /**
   * The Proof screen, which verifies a proof step by step. The proof comes from a file or from this
   * tab's node.
   */
  let { route }: { route: Extract<Route, { screen: 'proof' }> } = $props()
  const { session, announcer } = useApp()

  /** The original proof file followed by each tampered version, newest last. */
  let versions = $state.raw<string[]>([])
  let report = $state.raw<CheckedProof | null>(null)
  let problem = $state('')
  let busy = $state<'' | 'asking' | 'waiting' | 'checking'>('')
  let current = $state(0)
  let areStepsOpen = $state(false)
  let pasted = $state('')
  let height = $state('')
  const block = $derived(parsePastedBlock(height))
  let dropping = $state(false)
  let picker = $state<HTMLInputElement>()
  const file = $derived(versions.at(-1) ?? null)
  const fileName = $derived(`proof-${report?.height ?? 0}.json`)
  const alterationCount = $derived(Math.max(0, versions.length - 1))
  const own = $derived(session.live ? (session.view.status?.networkId ?? null) : null)
  let serverNetwork = $state<string | null>(null)
  const site = declaredServer()
  if (site.kind !== 'unknown') void createBootstrap(site, false)().then(({ networkId }) => (serverNetwork = networkId))

  /**
   * A note on how the block was finalised. A proof shows that a block is final, but only a node of
   * its network knows whether a recovery checkpoint finalised it.
   */
  let finalisedBy = $state('')
  $effect(() => {
    finalisedBy = ''
    const proved = report?.ok && report.network === own ? provedBlock(report) : null
    if (proved === null) return
    let isCurrent = true
    void untrack(() => session.block(proved)).then(found => {
      if (isCurrent && found.ok && found.value.checkpointHeight !== undefined)
        finalisedBy = byCheckpointText.provedBlock(found.value.height, found.value.checkpointHeight)
    })
    return () => (isCurrent = false)
  })

  const hasCheckpoint = $derived(report?.steps.some(({ kind }) => kind === 'anchor') === true)
  const checkpointNotes = $derived(
    [finalisedBy, hasCheckpoint ? byCheckpointText.inProof : ''].filter(note => note !== '')
  )

  const connection = session.backend.openProof()
  onMount(() => {
    connection.onFailure(message => (problem = message))
    return () => connection.close()
  })

  let latestCheckId = 0
  /** Verifies the last version in `next`, and shows its first failing step, or its first step if none fails. */
  async function check(next: string[]) {
    const checkId = ++latestCheckId
    busy = 'checking'
    const result = await connection.api.check(next.at(-1)!)
    if (checkId !== latestCheckId) return
    busy = ''
    if (!result.ok) {
      problem = result.message
      return
    }
    problem = ''
    versions = next
    report = result.value
    current = result.value.failed ?? 0
  }

  async function requestProof(subject: string) {
    const checkId = ++latestCheckId
    report = null
    busy = 'asking'
    problem = ''
    const prove = (what: string) => session.tab.ask(api => api.prove(what))
    const keepWaiting = () => {
      if (checkId === latestCheckId) busy = 'waiting'
      return checkId === latestCheckId
    }
    const result = await awaitProof(() => prove(subject), keepWaiting)
    const plain = result.ok && subject.startsWith('transaction/') ? await connection.api.check(result.value) : null
    const keys = plain?.ok ? plain.value.statement?.parties.map(({ publicKey }) => publicKey) : undefined
    const named = keys && (await namedProof(prove, subject, keys))
    if (checkId !== latestCheckId) return
    busy = ''
    if (result.ok) await check([named ?? result.value])
    else problem = result.message
  }

  async function openExample() {
    const example = await import('./exampleProof.json?raw').catch(() => null)
    if (example === null) problem = proofText.noExample
    else await check([example.default])
  }

  async function flip(pointer: string, byte: number) {
    if (file === null || !isAlterable(file, pointer)) return
    await check([...versions, flipByte(file, pointer, byte)])
    announcer.announceNow(
      report?.ok === false ? proofText.verdictBad((report.failed ?? 0) + 1, report.steps.length) : proofText.holds
    )
  }

  /** Flips the middle byte of one of the current step's inputs. */
  function tamper() {
    const alterableInputs =
      report?.steps[current]?.inputs.filter(({ pointer }) => file !== null && isAlterable(file, pointer)) ?? []
    // In a step that hashes two Merkle nodes, prefer to alter the sibling hash, because no other
    // step reads it.
    const input = alterableInputs.find(({ label }) => label === 'sibling') ?? alterableInputs[0]
    if (input) void flip(input.pointer, Math.floor(input.value.length / 4))
  }

  const undo = () => void check(versions.slice(0, -1))

  function cancel() {
    latestCheckId++
    busy = ''
  }

  function reset() {
    cancel()
    versions = []
    report = null
    problem = ''
    pasted = ''
    areStepsOpen = false
    if (route.subject !== null) location.hash = '#/proof'
  }

  async function openFile(files: Iterable<File> | undefined) {
    const [first] = files ?? []
    if (!first) return
    reset()
    const text = first.size > MAX_FILE_BYTES ? null : plainTextOf(first.name, await first.arrayBuffer())
    if (text === null) problem = proofText.tooLong
    else if (!text.ok) problem = text.message
    else await check([extractPastedJson(text.value)])
  }

  function goToStep(step: number) {
    areStepsOpen = true
    current = Math.max(0, Math.min((report?.steps.length ?? 1) - 1, step))
    requestAnimationFrame(() =>
      document.querySelector(`[data-step="${current}"]`)?.scrollIntoView({ block: 'nearest' })
    )
  }

  function onkeydown(event: KeyboardEvent) {
    if (
      report === null ||
      event.ctrlKey ||
      event.metaKey ||
      event.altKey ||
      (event.target as HTMLElement).closest('input, textarea, select, dialog')
    )
      return
    if (!session.settings.shortcuts) return
    if (event.key === '.') goToStep(current + 1)
    else if (event.key === ',') goToStep(current - 1)
  }

  /** If the route names a value, request its proof as soon as this tab's node is running. */
  $effect(() => {
    const { subject } = route
    // The route has no subject while the user is navigating to another screen.
    if (subject === EXAMPLE) void openExample()
    else if (typeof subject === 'string' && session.live) void requestProof(subject)
    else return
    // A dropped file clears the route, and its check must go on.
    return () => untrack(() => busy !== 'checking' && cancel())
  })
</script>

<svelte:window
  {onkeydown}
  ondragover={event => {
    event.preventDefault()
    dropping = true
  }}
  ondragleave={() => (dropping = false)}
  ondrop={event => {
    event.preventDefault()
    dropping = false
    void openFile(event.dataTransfer?.files)
  }}
/>

<WayBack />
<h1 tabindex="-1">{proofText.heading}</h1>
{#if report === null || file === null}
  <p class="lead">{proofText.intro}</p>
  {#if busy !== ''}<p class="card" role="status">{proofText[busy]}</p>{/if}
  {#if problem !== ''}
    <div class="card problem stack" role="alert">
      <h2>{proofText.failed}</h2>
      <p>{problem}</p>
      {#if route.subject !== null && route.subject !== EXAMPLE && session.live}
        <button class="button" type="button" onclick={() => requestProof(route.subject!)}>
          {proofText.again}
        </button>
      {/if}
    </div>
  {/if}
  <div class="cards" style:--first="1.8fr">
    <div class="column">
      {#if session.live}
        <form
          class="card drop stack wide"
          onsubmit={event => {
            event.preventDefault()
            if (typeof block === 'number') location.hash = proofHref(`block/${block}`)
          }}
        >
          <p><a class="button primary" href={proofHref('head')}>{proofText.head}</a></p>
          <label for="proof-height">{proofText.byHeight}</label>
          <div class="buttons flow">
            <input id="proof-height" class="height" inputmode="numeric" autocomplete="off" bind:value={height} />
            <button class="button" type="submit" disabled={typeof block !== 'number'}>{proofText.proveBlock}</button>
          </div>
          <p class="muted small">{proofText.byHeightNote}</p>
        </form>
      {/if}
      <form
        class={['card', 'drop', 'stack', 'wide', dropping && 'dropping']}
        onsubmit={event => {
          event.preventDefault()
          void check([extractPastedJson(pasted)])
        }}
      >
        <label for="proof-text">{proofText.paste}</label>
        <textarea
          id="proof-text"
          rows="4"
          {...VERBATIM}
          bind:value={pasted}
          placeholder={proofText.pasteHint}
        ></textarea>
        <div class="buttons flow">
          <button class="button primary" type="submit" disabled={pasted.trim() === '' || busy === 'checking'}>
            {proofText.check}
          </button>
          <button class="button" type="button" onclick={() => picker?.click()}>{proofText.open}</button>
          {#if !session.live}<a class="button" href={proofHref(EXAMPLE)}>{proofText.example}</a>{/if}
          <input
            bind:this={picker}
            type="file"
            accept=".json,application/json,text/plain"
            hidden
            onchange={event => openFile(pickedFiles(event.currentTarget))}
          />
        </div>
        {#if !session.live}<p class="muted small">{proofText.noNode}</p>{/if}
      </form>
    </div>
    <div class="column"><ProofTerms /></div>
  </div>
{:else}
  <section class={['card', 'verdict', report.ok ? 'good' : 'bad']} aria-live="polite">
    <p class="stamp" aria-hidden="true">{report.ok ? '✓' : '✗'}</p>
    <div>
      <h2>{report.ok ? proofText.holds : proofText.broken}</h2>
      {#if report.statement}
        {const { sentence, parties } = $derived(report.statement)}
        {const origin = $derived(
          proofOrigin(report, { own, server: serverNetwork, isInTestnet: session.settings.isInTestnet })
        )}
        <p class="claim">{sentence}</p>
        <p class={origin === 'own' || origin === 'server' ? 'small' : 'caution'}><b>{proofText.origin[origin]}</b></p>
        {#if report.proved?.message}
          <MessageText text={report.proved.message.text} />
          <p class="muted small">{proofText.messageNote}</p>
        {/if}
        {#each parties as { publicKey, name } (publicKey)}
          <p class="small party">
            {#if name === null}{proofText.noName}{:else}<bdi translate="no">{name}</bdi>:{/if}
            <code>{publicKey}</code>
          </p>
        {/each}
        {#if parties.some(({ name }) => name !== null)}<p class="muted small">{proofText.namesNote}</p>{/if}
        <p class="muted small">
          {report.checkpoint
            ? proofText.fromCheckpoint(report.checkpoint.height)
            : proofText.network(shortHash(report.network, 12))}
        </p>
      {:else}
        <p>{proofText.verdictBad((report.failed ?? 0) + 1, report.steps.length)}</p>
        {#if alterationCount > 0}<p class="muted small">{proofText.tampered(alterationCount)}</p>{/if}
      {/if}
      {#if problem !== ''}<p role="alert">{problem}</p>{/if}
    </div>
    <div class="buttons flow">
      <CopyButton text={file} what={proofText.file} label={proofText.copy} />
      <button class="button" type="button" onclick={() => saveFile(fileName, file)}>{proofText.save}</button>
      <button class="button plain" type="button" onclick={reset}>{proofText.another}</button>
    </div>
  </section>

  <div class="cards" style:--first="1.8fr">
    <div class="column">
      {#if report.statement}<ProofBacking trust={report.statement.trust} notes={checkpointNotes} />{/if}
      <ProofOutline {report} />
      <DisclosureList>
        <Disclosure
          id="steps"
          title={proofText.ladder}
          summary={proofText.ladderSummary(report.steps.length, report.failed)}
          needsAttention={!report.ok}
          bind:open={areStepsOpen}
        >
          <div class="bar flow">
            <button
              class="button icon"
              type="button"
              aria-label={proofText.back}
              data-stepper
              onclick={() => goToStep(current - 1)}
              disabled={current === 0}
            >
              ‹
            </button>
            <span class="position">{proofText.position(current + 1, report.steps.length)}</span>
            <button
              class="button icon"
              type="button"
              aria-label={proofText.next}
              data-stepper
              onclick={() => goToStep(current + 1)}
              disabled={current === report.steps.length - 1}
            >
              ›
            </button>
            <button
              class="button danger"
              type="button"
              onclick={tamper}
              title={proofText.tamperHint}
              disabled={busy !== ''}
            >
              {proofText.tamper}
            </button>
            <button class="button" type="button" onclick={undo} disabled={alterationCount === 0 || busy !== ''}>
              {proofText.undo}
            </button>
          </div>
          <ProofStepList {report} {file} {current} onstep={goToStep} onflip={flip} />
          <p class="muted small">{proofText.tamperHint} <span class="keys">{proofText.keys}</span></p>
        </Disclosure>
        <ProvedValue {report} />
      </DisclosureList>
    </div>
    <div class="column">
      {#if report.ok}<ProofSharing {report} {fileName} />{/if}<ProofTerms />
    </div>
  </div>
{/if}

<style>
  .lead {
    max-width: 46rem;
  }
  .drop label {
    font-weight: 600;
  }
  .dropping {
    border: 2px dashed var(--accent);
    background: var(--accent-soft);
  }
  .height {
    width: 12rem;
  }
  textarea {
    font-family: var(--mono);
    font-size: max(var(--step-small), var(--min-field-font, 0px));
  }
  .problem {
    border-color: var(--warn);
  }
  .problem .button {
    justify-self: start;
  }
  .verdict {
    display: grid;
    grid-template-columns: auto 1fr auto;
    align-items: center;
    gap: var(--gap-4);
    border-width: 2px;
  }
  .verdict h2 {
    font-size: var(--step-2);
  }
  .stamp {
    display: grid;
    place-content: center;
    width: 3.5rem;
    height: 3.5rem;
    border-radius: 50%;
    color: var(--card);
    font-size: 2rem;
    font-weight: 800;
  }
  .good {
    border-color: var(--good);
  }
  .good .stamp {
    background: var(--good);
  }
  .good h2 {
    color: var(--good);
  }
  .bad {
    border-color: var(--bad);
    background: var(--bad-soft);
  }
  .bad .stamp {
    background: var(--bad);
  }
  .bad h2 {
    color: var(--bad);
  }
  .claim {
    font-size: var(--step-1);
    font-weight: 600;
  }
  .claim,
  .party {
    overflow-wrap: anywhere;
  }
  .bar {
    position: sticky;
    z-index: 2;
    top: 0;
    margin-inline: calc(-1 * var(--gap-4));
    padding: var(--gap-2) var(--gap-4);
    border-bottom: 1px solid var(--line);
    background: var(--card);
  }
  .position {
    min-width: 8.5em;
    text-align: center;
    font-variant-numeric: tabular-nums;
  }
  @media (max-width: 719px) {
    .verdict {
      grid-template-columns: auto 1fr;
    }
    .verdict .buttons {
      grid-column: 1 / -1;
    }
    .keys {
      display: none;
    }
    .position {
      flex: 1;
    }
  }
</style>
