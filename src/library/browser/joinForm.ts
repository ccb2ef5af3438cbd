/** The form in which a visitor of an application's own page chooses a name. It has no styles, so the page's apply. */
import { keyInRoom } from '#shared/rooms/roomInPath'
import { serverFolder } from '#shared/serverUrl'
import { messageOf } from '#shared/text/errorMessage'
import { badOption, errorOf } from '../failures.ts'
import type { RunningLightNode } from '../runningLightNode.ts'
import type { LightNodeOptions } from './options.ts'
import { withStorage } from './webStorage.ts'

export interface JoinFormOptions extends Omit<LightNodeOptions, 'name' | 'key'> {
  /** The selector of an empty element. It shows the form, and afterwards who has joined. */
  within: string
}

function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]>,
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const created = Object.assign(document.createElement(tag), properties)
  created.append(...children)
  return created
}

/** Resolves once a start has succeeded. The form shows why one has failed, and lets the visitor try again. */
export async function showJoinForm(
  { within, data = 'default', ...options }: JoinFormOptions,
  startNode: (options: LightNodeOptions) => Promise<RunningLightNode>
): Promise<RunningLightNode> {
  const container = document.querySelector(within)
  if (container === null) throw errorOf(badOption('within', 'the selector of an element on the page', within))
  const nameKey = keyInRoom(folderOf(options.join), `${data}-name`)
  const knownName = withStorage('localStorage', storage => storage.getItem(nameKey))

  const field = element('input', { value: knownName ?? '', dir: 'auto', placeholder: 'Leave empty for a made-up one' })
  const button = element('button', {}, 'Join')
  const progress = element('output', {})
  // iOS would correct the name, and another name selects another stored key.
  field.setAttribute('autocorrect', 'off')
  const form = element('form', {}, element('label', {}, 'Your name ', field), button, progress)
  form.onsubmit = event => event.preventDefault()
  container.replaceChildren(form)
  const submission = () => new Promise(resolve => form.addEventListener('submit', resolve, { once: true }))

  if (knownName === null) await submission()
  for (;;) {
    const name = field.value.trim()
    button.disabled = true
    progress.value = 'Connecting…'
    try {
      // Each name has its own stored key.
      const node = await startNode({ ...options, ...(name !== '' && { name }), data: `${data}/${name}` })
      withStorage('localStorage', storage => storage.setItem(nameKey, name))
      container.replaceChildren(joinedAs(node.status().name, nameKey))
      return node
    } catch (error) {
      button.disabled = false
      progress.value = messageOf(error)
      await submission()
    }
  }
}

/** A remembered name joins without a question, so each of a server's rooms remembers its own. */
function folderOf(join: JoinFormOptions['join']): string {
  try {
    return serverFolder(new URL(String([join].flat()[0]), location.href)).pathname
  } catch {
    // The start reports an address that cannot be read.
    return '/'
  }
}

function joinedAs(name: string, nameKey: string): HTMLElement {
  const onclick = (): void => {
    withStorage('localStorage', storage => storage.removeItem(nameKey))
    location.reload()
  }
  const change = element('button', { type: 'button', onclick }, 'Join as someone else')
  return element('p', {}, 'You are ', element('bdi', {}, name), '. ', change)
}
