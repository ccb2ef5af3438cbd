<script lang="ts">
  import { HIDDEN_ERROR, isExampleApp, type AppErrors, type AppSummary } from '#shared/apps/apps'
  import type { AppCommand } from '#shared/apps/appSchemas'
  import { commonText } from '#app/i18n'
  import { appText } from '#app/i18n/room/apps'
  import { classAppText as text } from '#app/i18n/class/classApps'
  import { appNote } from '../../apps/appNote.ts'

  interface Props {
    app: AppSummary
    errors?: AppErrors
    status: 'offered' | 'hosted' | 'shown'
    send: (command: AppCommand) => Promise<void>
    ontry: () => void
    onwatch?: () => void
  }
  /** One application on the teacher's screen, with its commands. */
  let { app, errors, status, send, ontry, onwatch }: Props = $props()
  const { id } = $derived(app)
  let confirming = $state<'reset' | 'withdraw' | null>(null)

  /** The command that waits for the teacher to say what becomes of the file that has the same name. */
  let accepting = $state<'accept' | 'show' | null>(null)
  const note = $derived(status === 'offered' && app.author === null ? text.ownFile : appNote(app))

  function accept(kind: 'accept' | 'show'): void {
    if (app.replaces === undefined) void send({ kind, id })
    else accepting = kind
  }

  function decide(keepsEarlier: boolean): void {
    if (accepting !== null) void send({ kind: accepting, id, keepsEarlier })
    accepting = null
  }

  function confirm(): void {
    if (confirming !== null) void send({ kind: confirming, id })
    confirming = null
  }
</script>

{#snippet button(label: string, onclick: () => void, isPlain = true)}
  <button class={['button', { plain: isPlain }]} type="button" aria-label={appText.about(label, app.title)} {onclick}>
    {label}
  </button>
{/snippet}

<li class={['flow', 'apart', status]}>
  <p>
    <strong><bdi>{app.title}</bdi></strong>
    <span class="small muted below">{status === 'shown' ? text.onShow : note}</span>
  </p>
  <div class="commands">
    {@render button(appText.tryIt, ontry)}
    {#if onwatch}{@render button(text.watch, onwatch)}{/if}
    {#if status === 'offered'}
      {@render button(app.author === null ? text.discard : text.decline, () => send({ kind: 'withdraw', id }))}
      {@render button(text.accept, () => accept('accept'))}
    {:else}
      {@render button(text.reset, () => (confirming = 'reset'))}
      {#if !isExampleApp(id)}{@render button(text.withdraw, () => (confirming = 'withdraw'))}{/if}
    {/if}
    {@render button(
      status === 'shown' ? text.hide : text.show,
      () => (status === 'shown' ? send({ kind: 'hide' }) : accept('show')),
      false
    )}
  </div>
  {#if errors}
    <div class="caution" role="status">
      {text.errors(errors.devices)} <code><bdi>{errors.first}</bdi></code>
      {#if errors.first === HIDDEN_ERROR}{appText.frame.hiddenError}{/if}
    </div>
  {/if}
  {#if accepting && app.replaces !== undefined}
    <div class="caution flow" role="alert">
      <p>{text.sameName(app.replaces)}</p>
      <button class="button primary" type="button" onclick={() => decide(true)}>{text.keepBoth}</button>
      <button class="button danger" type="button" onclick={() => decide(false)}>{text.replace}</button>
      <button class="button" type="button" onclick={() => (accepting = null)}>{commonText.cancel}</button>
    </div>
  {/if}
  {#if confirming}
    <div class="caution flow" role="alert">
      <p>{text.sure[confirming]}</p>
      <button class="button danger" type="button" onclick={confirm}>{text.yes[confirming]}</button>
      <button class="button" type="button" onclick={() => (confirming = null)}>{commonText.cancel}</button>
    </div>
  {/if}
</li>

<style>
  li {
    padding: var(--gap-2);
    border-top: 1px solid var(--line);
  }
  .shown {
    background: var(--accent-soft);
  }
  p {
    flex: 1 1 14rem;
    overflow-wrap: anywhere;
  }
  .commands {
    display: flex;
    flex-wrap: wrap;
  }
  .plain {
    color: var(--accent);
  }
  .caution {
    width: 100%;
    overflow-wrap: anywhere;
  }
</style>
