<script lang="ts">
  import { onMount } from 'svelte'
  import type { ClassBoard } from '#bridge/classroom/classroom'
  import { studentText as s } from '#app/i18n/classroom/student'
  import { findClass } from './findClass'
  import { rememberNamedRoom } from './namedRoom'
  import NameForm from './NameForm.svelte'
  import ReturnChoice from './ReturnChoice.svelte'
  import { claimedPlace } from './returningStudent'
  import type { PlaceChoice } from './returningStudent'
  import type { StudentClient } from '../student/studentClient.svelte'

  interface Props {
    client: StudentClient
    refusal: { code: string; message: string }
    /** Called with the room's network id once the student has said who they are. */
    onnamed: (networkId: string) => void
  }
  /** Says why the class refuses this page. In a closed or full class, a student can still return. */
  let { client, refusal, onnamed }: Props = $props()
  const isNewcomer = $derived(refusal.code === 'class-closed' || refusal.code === 'class-full')
  let board = $state.raw<ClassBoard | null>(null)
  let name = $state('')
  let choice = $state<PlaceChoice>(null)

  async function refresh(): Promise<void> {
    board = (await findClass(name))?.board ?? board
  }
  onMount(() => void refresh())

  async function claim(typed: string): Promise<string> {
    await refresh()
    const place = claimedPlace(typed, board?.pupils ?? [], choice)
    if (board === null || place === null) return s.back.notFound
    rememberNamedRoom(board.networkId)
    onnamed(board.networkId)
    await client.claimPlace(place.publicKey)
    return ''
  }
</script>

<p class="caution" role="status">{refusal.message} {s.keepsTrying}</p>
{#if isNewcomer}
  <div class="card stack wide">
    <p>{s.back.refused}</p>
    <NameForm bind:name action={s.back.action} onsubmit={claim}>
      <ReturnChoice
        {name}
        students={board?.pupils ?? []}
        bind:choice
        admitsNew={false}
        lookUp={board?.excerpt && refresh}
      />
    </NameForm>
  </div>
{/if}
