<script lang="ts">
  import { studentText } from '#app/i18n/class/student'
  import { useApp } from '#app/session/appContext'
  import { studentLink } from '../../apps/studentLink.ts'
  import ClassAddressForm from './ClassAddressForm.svelte'
  import { admission } from '../joining/admission.svelte.ts'
  import { leaveThrough } from '../joining/followClass.ts'
  import { returnUrl } from './returnUrl.ts'

  /**
   * Lets a student follow a server that has a new address. It must not be loaded lazily, because
   * the page's own address no longer answers when it is needed.
   */
  let { name }: { name: string } = $props()
  const { session } = useApp()
  const text = studentText.moved
  let progress = $state('')
  let problem = $state('')
  let unanswered = $state.raw<URL | null>(null)

  async function follow(target: URL) {
    if (progress !== '') return
    unanswered = null
    progress = text.looking(target.host)
    if (await leaveThrough(session.tab, target)) {
      progress = text.opening(target.host)
      return location.replace(returnUrl(target, name, { token: studentLink.token(), code: admission.code }))
    }
    progress = ''
    problem = text.notFound(target.host)
    unanswered = target
  }
</script>

<div class="caution stack">
  <div role="status">
    <h2>{text.heading}</h2>
    <p>{text.more}</p>
  </div>
  <ClassAddressForm label={text.label} action={text.go} {progress} bind:problem onaddress={follow} />
  {#if unanswered}
    <p><a href={returnUrl(unanswered, name)}>{text.openAnyway(unanswered.host)}</a></p>
  {/if}
</div>
