<script lang="ts">
  import { sanitiseMemeText, type TextRule } from '#core/memeFormat/memeText'
  import { memeInputText as t } from '#app/i18n/ui/textInput'

  /** Says, while the user types, that a field is full or too long, or that some of its text will be left out. */
  let { text, maxLength, maxLines }: TextRule & { text: string } = $props()

  const note = $derived.by(() => {
    if (text.trimEnd().split('\n').length > maxLines) return t.tooManyLines(maxLines)
    const accepted = sanitiseMemeText(text)
    if (accepted.length < text.normalize('NFC').length) return t.dropped
    return text.length >= maxLength ? t.full(maxLength) : ''
  })
</script>

{#if note}<p class="small caution" role="status">{note}</p>{/if}
