<script lang="ts">
  import { commonText } from '../i18n/index.ts'
  import { helpText } from '../i18n/shell/help.ts'
  import { useApp } from '../session/appContext.ts'
  import { STATUS_ICON } from '../room/chain/blockStatus.ts'
  import Dialog from '../ui/Dialog.svelte'

  let { onclose }: { onclose: () => void } = $props()
  const { session } = useApp()
  const settings = $derived(session.settings)
</script>

<Dialog title={helpText.title} {onclose}>
  <nav class="actions" aria-label={helpText.learn}>
    <a class="button" href="#/learn/concepts" onclick={onclose}>{helpText.concepts}</a>
    <a class="button" href="#/learn/glossary" onclick={onclose}>{helpText.glossary}</a>
    <a class="button" href="#/?open=goals" onclick={onclose}>{helpText.goals}</a>
    <a class="button" href="#/learn/teach" onclick={onclose}>{helpText.teach}</a>
    <a class="button" href="#/check" onclick={onclose}>{commonText.checkConnection}</a>
  </nav>
  <h3>{helpText.keys}</h3>
  <table>
    <tbody>
      {#each helpText.rows as [keys, what] (keys)}
        <tr>
          <th scope="row">
            {#each keys.split(' ') as key (key)}
              <kbd>{key}</kbd>
            {/each}
          </th>
          <td>{what}</td>
        </tr>
      {/each}
    </tbody>
  </table>
  <label class="check">
    <input
      type="checkbox"
      checked={settings.shortcuts}
      onchange={event => settings.change({ shortcuts: event.currentTarget.checked })}
    />
    {helpText.shortcuts}
  </label>
  <label class="check">
    <input
      type="checkbox"
      checked={settings.announcements}
      onchange={event => settings.change({ announcements: event.currentTarget.checked })}
    />
    {helpText.announcements}
  </label>
  <h3>{helpText.borders}</h3>
  <ul class="stack wide">
    {#each helpText.borderRows as [status, text] (status)}
      <li>
        <span class="block-frame" data-status={status}>
          <span class="struck">#7</span> <span aria-hidden="true">{STATUS_ICON[status]}</span>
        </span>
        <span><strong>{commonText.blockStatus[status]}</strong>: {text}</span>
      </li>
    {/each}
  </ul>
  <p class="muted">{helpText.console}</p>
</Dialog>

<style>
  kbd {
    display: inline-block;
    min-width: 2em;
    padding: 0.15em 0.5em;
    border: 1px solid var(--edge);
    border-radius: 6px;
    background: var(--raised);
    color: var(--text);
    font-family: var(--mono);
    text-align: center;
  }
  li {
    display: grid;
    grid-template-columns: 4.5rem 1fr;
    align-items: center;
    gap: var(--gap-3);
  }
  .block-frame {
    display: inline-flex;
    align-items: center;
    justify-content: center;
    gap: 0.3em;
    min-height: 36px;
  }
</style>
