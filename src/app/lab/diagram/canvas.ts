import type { Attachment } from 'svelte/attachments'
import { currentPalette, type Palette } from './palette.ts'

/**
 * Sizes a canvas for the screen's pixel density, and draws on it whenever the theme or anything
 * that `draw` reads changes. The caller's styles must give the canvas the same size in CSS pixels.
 */
export const drawing =
  (
    width: number,
    height: number,
    draw: (context: CanvasRenderingContext2D, palette: Palette) => void
  ): Attachment<HTMLCanvasElement> =>
  canvas => {
    const context = canvas.getContext('2d')
    if (context === null || width === 0 || height === 0) return
    const scale = devicePixelRatio || 1
    const across = Math.round(width * scale)
    const down = Math.round(height * scale)
    // Setting the size allocates the bitmap again, which is too slow for every frame.
    if (canvas.width !== across || canvas.height !== down) [canvas.width, canvas.height] = [across, down]
    context.clearRect(0, 0, across, down)
    context.save()
    context.scale(scale, scale)
    draw(context, currentPalette())
    context.restore()
  }
