/**
 * The layout is sized in `rem`, so it grows with the user's default font. Its breakpoints must grow
 * too, or a large font is squeezed into columns meant for a small one. Styles state them in pixels
 * at the usual font size, and this PostCSS plugin converts them to `em`.
 */

/** The default font size of every browser, in pixels. */
const USUAL_FONT_PX = 16

function convert(rule: { params: string }) {
  rule.params = rule.params.replace(/([\d.]+)px/g, (_, pixels) => `${Number(pixels) / USUAL_FONT_PX}em`)
}

export const relativeBreakpoints = { postcssPlugin: 'relative-breakpoints', AtRule: { media: convert } }
