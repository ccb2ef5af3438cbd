<script lang="ts">
  import { proofLinkText } from '../../i18n/chain/proofLink.ts'
  import { useApp } from '../../session/appContext.ts'
  import { proofHref } from '../../session/navigation/routes.ts'

  /**
   * Links a value to its proof. Shown only on a live node, because the simulation provides no
   * proofs.
   */
  let { subject, what }: { subject: string; what: string } = $props()
  const { session } = useApp()
</script>

{#if session.live}<a href={proofHref(subject)} aria-label={proofLinkText.of(what)}>{proofLinkText.label}</a>{/if}

<style>
  a {
    display: inline-grid;
    align-content: center;
    min-height: 24px;
    margin-inline-start: var(--gap-2);
    font-size: var(--step-small);
    font-weight: 600;
  }
</style>
