<script lang="ts">
  import { untrack } from 'svelte'
  import type { ClassBoard, ClassStudent } from '#bridge/classroom/classroom'
  import { hallText } from '#app/i18n/classroom/hall'
  import { studentText as s } from '#app/i18n/classroom/student'
  import { useApp } from '#app/shell/appContext'
  import { findClass } from '../joining/findClass'
  import { rememberNamedRoom } from '../joining/namedRoom'
  import NameForm from '../joining/NameForm.svelte'
  import ReturnChoice from '../joining/ReturnChoice.svelte'
  import { claimedPlace, isUndecided, namesakes } from '../joining/returningStudent'
  import type { PlaceChoice } from '../joining/returningStudent'
  import type { Student } from './student.svelte'

  /** Asks a student who has joined without the class's form for a name, or lets a student change it. */
  let { student, board, me }: { student: Student; board: ClassBoard; me: ClassStudent } = $props()
  const { announcer } = useApp()
  let name = $state(untrack(() => (student.isRenaming ? me.name : '')))
  let choice = $state<PlaceChoice>(null)

  /** The students of the typed name in a large class, whose board does not list them. */
  let found = $state.raw<ClassStudent[]>([])
  async function lookUp() {
    found = (await findClass(name))?.board?.pupils ?? found
  }
  /** The others on the list, among whom a page that joined automatically may find its student. */
  const others = $derived(
    student.isRenaming || me.otherKeys || namesakes(name, [me]).length > 0
      ? []
      : (board.excerpt ? found : board.pupils).filter(({ publicKey }) => publicKey !== me.publicKey)
  )

  async function saveName(chosenName: string): Promise<string> {
    const { excerpt, networkId } = board
    const { client } = student
    if (excerpt !== undefined && !student.isRenaming) await lookUp()
    if (excerpt !== undefined && isUndecided(chosenName, others, choice)) return hallText.mustChoose
    const place = claimedPlace(chosenName, others, choice)
    if (place !== null) await client.claimPlace(place.publicKey)
    const rejection = student.me?.otherKeys && place !== null ? null : await client.send({ name: chosenName })
    if (rejection !== null) {
      if (rejection.code !== 'name-locked') return rejection.message
      // No other name would be accepted either, so explain why and close the form.
      announcer.announceNow(rejection.message)
    }
    rememberNamedRoom(networkId)
    student.namedRoomId = networkId
    student.isRenaming = false
    return ''
  }
</script>

<NameForm bind:name action={s.keep} onsubmit={saveName}>
  <ReturnChoice {name} students={others} bind:choice lookUp={board.excerpt && lookUp} />
</NameForm>
