<script lang="ts">
  import { LOCAL_TEACHER_SECRET } from '../../../bridge/classroom'
  import { useApp } from '../../shell/appContext'
  import { classText as c } from '../../i18n/classroom'

  /**
   * A card shown below the simulated practice room. It explains how to run the same experiments on
   * the real network.
   */
  const { session } = useApp()
</script>

<section class="card stack wide" aria-label={c.real.title}>
  <h2>{c.real.title}</h2>
  <p>{c.real.lead}</p>
  {#if session.tab.ownNetwork}
    <p class="actions">
      <a class="button" href="#/class/teacher={LOCAL_TEACHER_SECRET}" target="_blank">{c.host.teach}</a>
    </p>
  {:else}<p class="muted">{c.real.server}</p>{/if}
</section>
