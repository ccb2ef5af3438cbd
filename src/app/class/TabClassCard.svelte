<script lang="ts">
  import { LOCAL_TEACHER_SECRET } from '#shared/classroom/classroom'
  import { webAssemblyProblem } from '#shared/workers/webAssembly'
  import { teachText } from '#app/i18n/learn/teach'
  import { declaredServer } from '#app/session/declaredServer'
  import { useApp } from '#app/session/appContext'
  import { serverAbsent } from './classTransport.ts'
  import { findClass } from './joining/findClass.ts'
  import JoinPanel from '../room/joining/JoinPanel.svelte'

  /** Opens a class among the tabs of this browser, which only a page without a server can do. */
  const { settings, tab } = useApp().session
  const text = teachText.tabs
  const mayHost = declaredServer().kind === 'unknown' && webAssemblyProblem() === null
  // The request reveals whether a server is behind a page that declares none.
  if (mayHost) void findClass()
</script>

{#await serverAbsent then}
  {#if mayHost && settings.room === null && !settings.isInTestnet}
    <section class="card stack">
      <h2>{text.heading}</h2>
      <p>{text.about}</p>
      {#if tab.ownNetwork}
        <a class="button primary" href="#/class/teacher={LOCAL_TEACHER_SECRET}" target="_blank">{text.open}</a>
      {:else if tab.phase === 'simulation'}
        <button class="button primary" type="button" onclick={() => tab.join()}>{text.start}</button>
      {:else}
        <JoinPanel />
      {/if}
    </section>
  {/if}
{/await}
