// @ts-check
/**
 * Marks `code`, `pre` and `time` elements with `translate="no"`, so that browser translation leaves
 * hashes, keys, numbers and times unchanged. Elements that show names set the attribute themselves.
 *
 * This file is JavaScript, because ESLint's Svelte parser looks for no other name.
 */
/** @type {import('@sveltejs/vite-plugin-svelte').SvelteConfig} */
export default {
  compilerOptions: { runes: true },
  preprocess: {
    markup: ({ content }) => ({ code: content.replace(/<(?:code|pre|time)(?=[\s>])/g, '$& translate="no"') })
  }
}
