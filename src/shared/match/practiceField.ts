/** Lets an author practise in a field as large as a class, where there are more crowds and each turn takes more fuel. */
import type { Entrant } from '../contest/contest.ts'

/**
 * Repeats the house agents in turn, as "tracker", "tracker 2" and so on. If they do not divide evenly, the strongest get
 * the extra copies.
 * @param house a level's house agents, from the weakest
 * @param count the number of rivals, without the author's own entry
 */
export function practiceField(house: readonly Entrant[], count: number): Entrant[] {
  return house.flatMap((agent, strength) => {
    const copies = Math.floor((count + strength) / house.length)
    return Array.from({ length: copies }, (_, copy) =>
      copy === 0 ? agent : { ...agent, name: `${agent.name} ${copy + 1}` }
    )
  })
}
