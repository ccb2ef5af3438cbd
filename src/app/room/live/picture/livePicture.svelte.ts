import type { Hex } from '#shared/hex'
import type { NodeState } from '#app/session/nodeState.svelte.js'
import type { RingGeometry } from '../ringLayout.ts'
import { hasRoomForCaption } from './badgePlaces.ts'
import { drawPicture, type PictureDrawing } from './drawPicture.ts'
import { pictureFacts, ruleOf, type PictureFacts, type Rule } from './pictureFacts.ts'

/** The picture of a node's family. The views change with every vote, but it is redrawn only when its facts do. */
export class LivePicture {
  readonly view: NodeState
  readonly rule: Rule | null
  readonly drawing: PictureDrawing

  constructor(view: NodeState) {
    this.view = view
    const factsAsText = $derived(JSON.stringify(pictureFacts(view)))
    this.rule = $derived(ruleOf(view))
    this.drawing = $derived(drawPicture(JSON.parse(factsAsText) as PictureFacts, key => view.avatarOf(key)))
  }

  /** Returns the words below a node's name, if it has any and the ring has room for them. */
  captionOf(publicKey: Hex, geometry: RingGeometry): string | undefined {
    const caption = this.drawing.captions.get(publicKey)
    return caption !== undefined && hasRoomForCaption(geometry, publicKey) ? caption : undefined
  }
}
