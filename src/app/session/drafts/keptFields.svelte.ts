/** Keeps what a form holds while another screen is shown. */

const forms = new Map<string, object>()

/**
 * Returns the reactive fields of a form, which last as long as the page.
 * @param form one of a fixed set of names, because nothing is ever dropped
 */
export function keptFields<Fields extends object>(form: string, initial: Fields): Fields {
  if (!forms.has(form)) {
    const fields = $state(initial)
    forms.set(form, fields)
  }
  return forms.get(form) as Fields
}
