<script lang="ts">
  import { MAX_AGENT_FILE_BYTES } from '#shared/contest/contest'
  import { agentPartOf } from '#shared/contest/contestEntrants'
  import { plainTextOf } from '#shared/text/fileText'
  import { commonText } from '#app/i18n'
  import { agentText } from '#app/i18n/agent/agent'
  import { useApp } from '#app/session/appContext'
  import { copyText } from '#app/ui/clipboard'
  import { pickedFiles } from '#app/ui/pickedFiles'
  import { saveFile } from '#app/ui/saveFile'
  import type { AgentEditor } from '../agentEditor.svelte.ts'
  import { packAgent } from '../agentLink.ts'

  /** Undoes an edit, and moves the draft in and out as files or as a link. */
  let { editor, onimport }: { editor: AgentEditor; onimport: (part: 'toml' | 'script') => void } = $props()
  const { announcer } = useApp()
  const text = agentText.editor
  let failure = $state('')

  async function share() {
    const link = packAgent(editor.program).then(
      packed => `${location.origin}${location.pathname}#/agent/shared/${packed}`
    )
    announcer.announceNow((await copyText(link)) ? commonText.copied(text.shareName) : commonText.copyFailed)
  }

  // Each file has its own button, because iOS saves only one file for a tap.
  const exportConfig = () => saveFile('agent.toml', editor.draft.toml, 'application/toml')
  const exportScript = () => saveFile('agent.js', editor.draft.script, 'text/javascript')

  async function importFiles(files: readonly File[]) {
    failure = ''
    for (const file of files) {
      const part = agentPartOf(file.name)
      const content =
        part === null || file.size > MAX_AGENT_FILE_BYTES ? null : plainTextOf(file.name, await file.arrayBuffer())
      if (part === null) failure = text.noFile(file.name)
      else if (content === null) failure = text.tooLong(file.name)
      else if (!content.ok) failure = content.message
      else {
        editor.replace(
          part === 'script' ? { script: content.value, scripted: true } : { toml: content.value },
          `import ${file.name}`
        )
        onimport(part)
        announcer.announceNow(text.imported(file.name))
      }
    }
  }
</script>

<div class="tools">
  <button
    class="button plain"
    type="button"
    disabled={editor.undoStack.length === 0}
    data-stepper
    onclick={() => editor.undo()}
  >
    {text.undo}
  </button>
  <label class="button plain">
    {text.import}<input
      class="visually-hidden"
      type="file"
      multiple
      onchange={event => importFiles(pickedFiles(event.currentTarget))}
    />
  </label>
  <button class="button plain" type="button" onclick={exportConfig}>
    {editor.draft.scripted ? text.exportConfig : text.export}
  </button>
  {#if editor.draft.scripted}
    <button class="button plain" type="button" onclick={exportScript}>{text.exportScript}</button>
  {/if}
  <button class="button plain" type="button" onclick={share}>{text.share}</button>
</div>
{#if failure !== ''}<p class="error" role="alert">{failure}</p>{/if}

<style>
  .tools {
    display: flex;
    flex-wrap: wrap;
    font-size: 0.875rem;
  }
  .tools .button {
    padding-inline: var(--gap-2);
  }
</style>
