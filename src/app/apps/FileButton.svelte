<script lang="ts">
  import { pickedFiles } from '../ui/pickedFiles.ts'

  /** A button that asks for an HTML file. */
  let { label, onfile }: { label: string; onfile: (file: File) => void } = $props()

  function onchange({ currentTarget }: { currentTarget: HTMLInputElement }): void {
    const [file] = pickedFiles(currentTarget)
    if (file !== undefined) onfile(file)
  }
</script>

<label class="button">
  {label}
  <input class="visually-hidden" type="file" accept="text/html" {onchange} />
</label>
