/** Reports layout shift, which the script in movement.ts records in each page. */
import type { Tab } from './tab.ts'

/** Returns a sentence for each time that an element which matches `selector` moves in a tab while `meanwhile` runs. */
export async function movesDuring(
  tabs: readonly Tab[],
  selector: string,
  meanwhile: () => Promise<unknown>
): Promise<string[]> {
  for (const tab of tabs) await tab.run(wanted => window.movement.watch(wanted), selector)
  await meanwhile()
  const reports = tabs.map(async tab => {
    const { seen, moves } = await tab.run(() => window.movement.stop())
    return (seen === 0 ? [`Nothing matched "${selector}".`] : moves).map(move => `${tab.engine}: ${move}`)
  })
  return (await Promise.all(reports)).flat()
}
