import { indentLess, indentMore } from '@codemirror/commands'
import type { Extension } from '@codemirror/state'
import { EditorView, keymap } from '@codemirror/view'

/**
 * Makes Tab indent once the user has clicked or typed in the editor, and until they press Escape.
 * Someone who tabs through the page is therefore not trapped, and changes no code.
 */
export function tabIndentation(): Extension {
  let isEditing = false
  return [
    EditorView.domEventObservers({
      mousedown: () => void (isEditing = true),
      // The editor also loses the focus when the user looks at another window.
      blur: () => void (isEditing &&= !document.hasFocus()),
      keydown({ key }) {
        if (key !== 'Tab' && key !== 'Shift') isEditing = key !== 'Escape'
      }
    }),
    keymap.of([
      { key: 'Tab', run: view => isEditing && indentMore(view), shift: view => isEditing && indentLess(view) }
    ])
  ]
}
