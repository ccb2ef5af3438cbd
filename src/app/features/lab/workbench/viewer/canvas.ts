import type { Attachment } from 'svelte/attachments'

/** Sizes a canvas for the screen's pixel density, and draws on it whenever what `draw` reads changes. */
export const drawing =
  (width: number, height: number, draw: (context: CanvasRenderingContext2D) => void): Attachment<HTMLCanvasElement> =>
  canvas => {
    const scale = devicePixelRatio || 1
    Object.assign(canvas, { width: Math.round(width * scale), height: Math.round(height * scale) })
    Object.assign(canvas.style, { width: `${width}px`, height: `${height}px` })
    const context = canvas.getContext('2d')
    if (context === null) return
    context.scale(scale, scale)
    draw(context)
  }
