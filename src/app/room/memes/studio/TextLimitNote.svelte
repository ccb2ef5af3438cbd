<script lang="ts">
  import { sanitiseMemeText, type TextRule } from '#core/memeFormat/memeText'
  import { memeInputText } from '#app/i18n/ui/textInput'

  /** Says, while the user types, that a field is full or too long, or that some of its text will be left out. */
  let { text, maxLength, maxLines }: TextRule & { text: string } = $props()

  const note = $derived.by(() => {
    if (text.trimEnd().split('\n').length > maxLines) return memeInputText.tooManyLines(maxLines)
    const accepted = sanitiseMemeText(text)
    if (accepted.length < text.normalize('NFC').length) return memeInputText.dropped
    return text.length >= maxLength ? memeInputText.full(maxLength) : ''
  })
</script>

{#if note}<p class="small caution" role="status">{note}</p>{/if}
