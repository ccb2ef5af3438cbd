/** Opens a photo that the user has chosen, dropped or pasted, and makes it the draft's background. */
import type { PictureError } from './pictureFile.ts'
import type { StudioState } from './studioState.svelte.ts'

export class PhotoImport {
  isBusy = $state(false)
  /** Why the latest file was rejected. */
  error = $state<PictureError | 'no-reader' | null>(null)
  #latest: File | null = null
  readonly #studio: StudioState

  constructor(studio: StudioState) {
    this.#studio = studio
  }

  /** Also shows the Photo tool, which reports the result. A later file supersedes one that is still opening. */
  async open(file: File): Promise<void> {
    this.#studio.setKind('picture')
    this.#studio.chooseTool('picture')
    this.#latest = file
    this.error = null
    this.isBusy = true
    const reader = await import('./pictureFile.ts').catch(() => null)
    const opened = (await reader?.openPicture(file)) ?? 'no-reader'
    if (file !== this.#latest) return
    this.isBusy = false
    if (typeof opened === 'string') this.error = opened
    else this.#studio.backdrop = opened
  }

  /** Accepts dragged files. The browser would otherwise leave the page to show them. */
  readonly onDragOver = (event: DragEvent): void => {
    if (event.dataTransfer?.types.includes('Files')) event.preventDefault()
  }

  readonly onDrop = (event: DragEvent): void => this.#take(event, event.dataTransfer)

  readonly onPaste = (event: ClipboardEvent): void => {
    // A word processor copies text together with a picture of it.
    const isInField = event.target instanceof Element && event.target.matches('input:not([type=radio]), textarea')
    if (isInField && event.clipboardData?.types.includes('text/plain')) return
    this.#take(event, event.clipboardData)
  }

  #take(event: Event, data: DataTransfer | null): void {
    const file = data?.files[0]
    if (file === undefined) return
    event.preventDefault()
    void this.open(file)
  }
}
