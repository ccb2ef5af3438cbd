<script lang="ts">
  import { FACE_SIZE } from './drawPicture.ts'
  import Emblem from './Emblem.svelte'
  import type { LivePicture } from './livePicture.svelte.ts'

  /** Shows on the dial what decides the round: the winning ticket, the turn, the challenge or the leader. */
  let { picture }: { picture: LivePicture } = $props()
</script>

<Emblem marks={picture.drawing.face} size={FACE_SIZE} />
