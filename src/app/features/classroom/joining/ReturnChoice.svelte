<script lang="ts">
  import type { ClassStudent } from '#bridge/classroom/classroom'
  import { studentText } from '#app/i18n/classroom/student'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { avatarAt } from '#app/ui/avatars/avatars'
  import { claimedPlace, isUndecided, namesakes } from './returningStudent'
  import type { PlaceChoice } from './returningStudent'

  interface Props {
    name: string
    students: readonly ClassStudent[]
    choice: PlaceChoice
    /** Whether the class admits new students. */
    admitsNew?: boolean
    /** Fetches the students of this name. It is set in a large class, whose board lists only a few. */
    lookUp?: (() => Promise<void>) | undefined
  }
  /** Asks a student who types a name from the class list whether that entry is theirs. */
  let { name, students, choice = $bindable(), admitsNew = true, lookUp }: Props = $props()
  /** The pause in typing after which the name is looked up. */
  const LOOK_UP_DELAY_MS = 300
  const text = studentText.back
  const matches = $derived(namesakes(name, students))
  const absent = $derived(matches.filter(({ canReturn }) => canReturn))
  const isLarge = $derived(lookUp !== undefined)
  const isOpen = $derived(isLarge && admitsNew && isUndecided(name, students, choice))
  const claimed = $derived(isOpen ? undefined : claimedPlace(name, students, choice))

  $effect(() => {
    if (!isLarge || name.trim() === '') return
    const timer = setTimeout(() => void lookUp?.(), LOOK_UP_DELAY_MS)
    return () => clearTimeout(timer)
  })
</script>

{#if absent.length > 0}
  <fieldset>
    <legend><strong>{text.question}</strong></legend>
    {#each absent as student (student.publicKey)}
      <label class="check">
        <input
          type="radio"
          name="class-place"
          checked={claimed === student}
          onchange={() => (choice = student.publicKey)}
        />
        <span>{text.same(student.name)}</span>
        <Avatar known={avatarAt(student.face ?? student.place)} size="30px" eyes="open" />
      </label>
    {/each}
    {#if admitsNew}
      <label class="check">
        <input type="radio" name="class-place" checked={claimed === null} onchange={() => (choice = 'new')} />
        {text.different}
      </label>
    {/if}
    {#if claimed}<p class="small muted" role="status">{text.sameMore}</p>{/if}
  </fieldset>
{:else if matches[0] && admitsNew}
  <p class="small muted" role="status">{text.present(matches[0].name)}</p>
{/if}

<style>
  fieldset {
    padding: var(--gap-2) var(--gap-3) var(--gap-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-small);
  }
  legend {
    padding-inline: var(--gap-1);
  }
  span {
    overflow-wrap: anywhere;
  }
</style>
