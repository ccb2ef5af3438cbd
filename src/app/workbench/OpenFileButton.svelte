<script lang="ts">
  import { workbenchText as text } from '#app/i18n/lab/workbench'
  import { useApp } from '#app/session/appContext'
  import { pickedFiles } from '#app/ui/pickedFiles'
  import { openFile, type Opened } from './sharing.ts'

  /** Passes a protocol's file to `onopen`, and takes an assignment's to its own screen. */
  let { onopen }: { onopen: (opened: Opened) => void } = $props()

  const { router } = useApp()

  async function pick({ currentTarget }: { currentTarget: HTMLInputElement }) {
    const [file] = pickedFiles(currentTarget)
    if (!file) return
    const opened = await openFile(file)
    if (typeof opened === 'object' && 'address' in opened) router.go(opened.address)
    else onopen(opened)
  }
</script>

<label class="button">{text.open}<input class="visually-hidden" type="file" onchange={pick} /></label>
