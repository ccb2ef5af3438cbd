<script lang="ts">
  import type { ApiResult } from '#shared/apiResult'
  import type { AppFile } from '#shared/apps/apps'
  import { appText } from '../i18n/room/apps.ts'
  import { sendAppCommand } from './appRequests.ts'
  import { studentLink } from './studentLink.ts'

  /** Lets a student offer a file to the teacher. It replaces their earlier offer. */
  let { file }: { file: AppFile } = $props()
  const text = appText.share
  let result = $state.raw<ApiResult<unknown> | 'sending' | null>(null)

  async function offer(): Promise<void> {
    if (result === 'sending') return
    result = 'sending'
    result = await sendAppCommand(studentLink.token() ?? '', { kind: 'offer', file })
  }
</script>

<button class={['button', { primary: result === null }]} type="button" onclick={offer}>{text.offer}</button>
<span role="status">
  {#if result === 'sending'}
    {text.offering}
  {:else if result?.ok}
    {text.offered}
  {:else if result}
    <span class="error">{result.message}</span>
  {/if}
</span>
