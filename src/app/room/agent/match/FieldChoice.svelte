<script lang="ts">
  import { agentMatchText } from '#app/i18n/agent/agentMatch'
  import { pickedFiles } from '#app/ui/pickedFiles'
  import { levelProgress } from '../../match/levelProgress.svelte.ts'
  import { readMatchFile } from '../../match/readMatchFile.ts'
  import { draftMatch as match } from './draftMatch.svelte.ts'
  import { LARGE_FIELDS, type Field } from './fields.ts'
  import { savedFieldOf } from './savedField.ts'

  /** Chooses whom the draft plays in its next run. */
  const text = agentMatchText.field
  const BUILT_IN: Field[] = [{ kind: 'house' }, ...LARGE_FIELDS.map((size): Field => ({ kind: 'large', size }))]
  const fields = $derived(match.savedField === null ? BUILT_IN : [...BUILT_IN, match.savedField])
  const name = $props.id()
  let failure = $state('')

  async function open([file]: readonly File[]) {
    if (file === undefined) return
    const saved = await readMatchFile(file)
    if (typeof saved === 'string') return void (failure = saved)
    const field = savedFieldOf(saved, file.name)
    if (typeof field === 'string') return void (failure = field)
    failure = ''
    match.useSavedField(field)
    levelProgress.choose(saved.settings.level ?? 1)
  }
</script>

<fieldset>
  <legend class="visually-hidden">{text.label}</legend>
  {#each fields as field (field)}
    {const label = $derived(text.nameOf(field))}
    <label class="check">
      <input type="radio" {name} checked={label === text.nameOf(match.field)} onchange={() => (match.field = field)} />
      {label}
    </label>
  {/each}
</fieldset>
<p>
  <label class="button">
    {text.choose}<input
      class="visually-hidden"
      type="file"
      onchange={event => open(pickedFiles(event.currentTarget))}
    />
  </label>
</p>
{#if failure !== ''}<p class="error" role="alert">{failure}</p>{/if}
<p class="muted small">{text.more}</p>

<style>
  fieldset,
  p {
    overflow-wrap: anywhere;
  }
</style>
