<script lang="ts">
  import type { Unready } from '../../../core/classroom/readiness'
  import { classText as c } from '../../i18n/classroom'

  /**
   * Tells the teacher why an experiment cannot show its point, and how many more voters it needs.
   * `isGeneral` is set while no experiment is selected.
   */
  let { unready, isGeneral = false }: { unready: Unready; isGeneral?: boolean } = $props()
  const { missingVoters, obstacle } = $derived(unready)
</script>

<div class="caution readiness" role="status">
  <p>
    {isGeneral && obstacle === 'too-few-voters' ? c.readiness.general : c.readiness.obstacles[obstacle]}
    {#if missingVoters > 0}<strong>{c.readiness.missing(missingVoters)}</strong>{/if}
  </p>
</div>
