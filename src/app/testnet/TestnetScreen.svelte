<script lang="ts">
  import { tick } from 'svelte'
  import type { TestnetChoice } from '#shared/testnet'
  import { commonText } from '../i18n/index.ts'
  import { testnetText as text } from '../i18n/node/testnet.ts'
  import { useApp } from '../session/appContext.ts'
  import { repairHash } from '../session/navigation/repairHash.ts'
  import { TAB_HREFS } from '../session/navigation/sections.ts'
  import Dialog from '../ui/Dialog.svelte'
  import { describeRules } from '../ui/familyText.ts'
  import { FIRST_HOUR_QUERY } from '../session/navigation/firstHourQuery.ts'
  import { finalHeightOf } from './finalitySummary.ts'
  import RunningTestnet from './RunningTestnet.svelte'
  import SplitGuide from './SplitGuide.svelte'
  import StartForm from './StartForm.svelte'
  import { openTestnet, type Testnet } from './testnet.svelte.ts'
  import { DEFAULT_TESTNET, type TestnetPlan } from './testnetPlan.ts'

  /** The Testnet screen, which starts and controls networks of real nodes in this browser. */
  const { session, router } = useApp()
  let testnet = $state.raw<Testnet | null>(null)
  let isChoosing = $state(false)
  let toRemove = $state.raw<TestnetPlan | null>(null)
  let heading: HTMLElement
  let endsFirstHour = $derived((void router.route, repairHash(location.hash).query === FIRST_HOUR_QUERY))
  queueMicrotask(() => (testnet = openTestnet(session)))

  /** Runs an operation that removes the focused button, and moves the focus to the heading. */
  async function run(operation: Promise<void>) {
    isChoosing = false
    toRemove = null
    await tick()
    heading.focus()
    await operation
  }
  const start = (choice: TestnetChoice) => run(testnet!.create(choice))

  function closeGuide() {
    router.replace(TAB_HREFS.testnet)
    endsFirstHour = false
    heading.focus()
  }

  async function leave(net: Testnet) {
    const hadRoom = session.settings.beforeTestnet?.wasNode === true
    await run(net.leave())
    if (hadRoom && net.problem === '' && router.route.screen === 'testnet') router.go('#/')
  }
</script>

<h1 class="visually-hidden" tabindex="-1" bind:this={heading}>{commonText.nav.tabs.testnet}</h1>
{#if testnet !== null}
  {const net = $derived(testnet)}
  {const stored = $derived(net.plans.filter(plan => plan !== net.plan))}
  {#if endsFirstHour}
    <SplitGuide
      plan={net.plan}
      finalHeight={finalHeightOf(net.rows)}
      onstart={net.task === null ? () => start(DEFAULT_TESTNET) : null}
      onclose={closeGuide}
    />
  {/if}
  {#if net.problem !== ''}<p class="card error" role="alert">{net.problem}</p>{/if}
  {#if net.task !== null}
    <p class="card" role="status">{text.busy[net.task]}</p>
  {:else}
    {#if net.plan !== null}
      <RunningTestnet
        testnet={net}
        plan={net.plan}
        isGuided={endsFirstHour}
        onanother={() => (isChoosing = true)}
        onleave={() => leave(net)}
        onremove={() => (toRemove = net.plan)}
      />
    {:else if endsFirstHour}
      {#if session.live}<p class="muted small">{text.create.leavesRoom}</p>{/if}
    {:else}
      <section class="card stack" aria-labelledby="testnet-start">
        <h2 id="testnet-start">{text.create.heading}</h2>
        <p class="muted small">{text.create.note} {session.live ? text.create.leavesRoom : ''}</p>
        <StartForm isFirst onstart={start} />
      </section>
    {/if}
    {#if stored.length > 0}
      <section class="card stack wide" aria-labelledby="testnet-stored">
        <h2 id="testnet-stored">{text.stored.heading(net.plan !== null)}</h2>
        <ul class="stack wide">
          {#each stored as plan (plan.key)}
            <li class="flow apart">
              <p>
                <strong>{describeRules(plan.rules)}</strong>
                <span class="muted small below">
                  {plan.isRemoved
                    ? text.stored.halfRemoved
                    : text.stored.facts(plan.workers.length + 1, plan.hasBots, plan.createdAt)}
                </span>
              </p>
              <div class="actions">
                {#if !plan.isRemoved}
                  <button class="button" type="button" onclick={() => run(net.join(plan))}>{text.stored.open}</button>
                {/if}
                <button class="button danger" type="button" aria-haspopup="dialog" onclick={() => (toRemove = plan)}>
                  {text.stored.remove}
                </button>
              </div>
            </li>
          {/each}
        </ul>
      </section>
    {/if}
  {/if}
  {#if isChoosing}
    <Dialog title={text.another} onclose={() => (isChoosing = false)}>
      <p>{text.create.keepsCurrent}</p>
      <StartForm onstart={start} />
    </Dialog>
  {/if}
  {#if toRemove !== null}
    <Dialog title={text.confirm.heading} onclose={() => (toRemove = null)}>
      <p>{text.confirm.note}</p>
      <div class="actions">
        <button class="button danger" type="button" onclick={() => run(net.remove(toRemove!))}>
          {text.confirm.yes}
        </button>
        <button class="button" type="button" onclick={() => (toRemove = null)}>{commonText.cancel}</button>
      </div>
    </Dialog>
  {/if}
{/if}
