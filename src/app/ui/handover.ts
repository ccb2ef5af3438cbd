/** Gives the user another way to take content when the clipboard or a download is blocked. */
import { mount, unmount, type ComponentProps } from 'svelte'
import HandoverDialog from './HandoverDialog.svelte'

/** The most text that is shown for copying. A phone cannot select much more. */
const MAX_TEXT_LENGTH = 200_000

function show(props: Omit<ComponentProps<typeof HandoverDialog>, 'onclose'>): void {
  const dialog = mount(HandoverDialog, {
    target: document.body,
    props: { ...props, onclose: () => void unmount(dialog) }
  })
}

export function offerManualCopy(text: string): void {
  show({ content: { text }, fileName: null })
}

/** @param url an object URL of `content` */
export function offerManualSave(fileName: string, content: string | Uint8Array | Blob, url: string): void {
  if (typeof content === 'string' && content.length <= MAX_TEXT_LENGTH) show({ content: { text: content }, fileName })
  else if (content instanceof Blob && content.type.startsWith('image/'))
    show({ content: { pictureUrl: url }, fileName })
  else show({ content: null, fileName })
}
