<script lang="ts">
  import type { Snippet } from 'svelte'
  import { provideApp, useApp } from '../session/appContext.ts'
  import { avatarAt, simulatedAvatarAt } from '../session/avatars/avatars.ts'

  /**
   * Gives child components an avatar lookup for lab nodes, which have numbers instead of public
   * keys. `faces` gives each node the face that it has in a room. By default, the node's number is used.
   */
  let { faces = [], children }: { faces?: readonly number[]; children: Snippet } = $props()

  const avatarOf = (node: string) => {
    const face = faces[Number(node)]
    return face === undefined ? simulatedAvatarAt(Number(node)) : avatarAt(face)
  }
  provideApp({ ...useApp(), avatarOf })
</script>

{@render children()}
