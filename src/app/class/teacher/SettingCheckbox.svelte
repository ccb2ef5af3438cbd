<script lang="ts">
  import { Mirror } from './mirror.svelte.ts'

  interface Props {
    label: string
    /** The setting as the host holds it. */
    isOn: boolean
    onchange: (isOn: boolean) => Promise<unknown>
    disabled?: boolean
    isSmall?: boolean
  }
  /** A checkbox for a setting of the class. */
  let { label, isOn, onchange, disabled = false, isSmall = false }: Props = $props()
  const setting = new Mirror(
    () => isOn,
    value => onchange(value)
  )
</script>

<label class={['check', { small: isSmall }]}>
  <input type="checkbox" {disabled} bind:checked={setting.get, setting.choose} />
  {label}
</label>
