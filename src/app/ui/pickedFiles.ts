/**
 * Returns the files selected in a file input and clears the input. Browsers fire `change` only when
 * the selection differs, so without clearing, the user could not pick the same file again after
 * fixing it. Clearing also empties the live file list, so the list is copied first.
 */
export function pickedFiles(field: Pick<HTMLInputElement, 'files' | 'value'>): File[] {
  const files = [...(field.files ?? [])]
  field.value = ''
  return files
}
