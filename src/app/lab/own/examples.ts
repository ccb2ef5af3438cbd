/**
 * An example script for each function that custom rules can define. The examples use the names of
 * the nodes in the current run.
 */

export type ExampleName = 'rank' | 'taste' | 'lie'

/** Returns the source of an example, given the names of the run's nodes (at least three). */
export function exampleOf(name: ExampleName, [first, second]: readonly string[]): string {
  const [one, other] = [first, second].map(each => JSON.stringify(each))
  return {
    rank: `// Who goes first? The smallest number does.
function rank(node, height) {
  // Whoever has made the fewest blocks.
  return node.made
}
`,
    taste: `// By how many slots of 1.2 s does a node vote later?
function taste(judge, block) {
  // One does not like what the other makes.
  if (judge.name === ${other} && block.maker.name === ${one}) return 2
  return 0
}
`,
    lie: `// What becomes of a message? false: it is kept back.
function lie(from, to, message) {
  // One tells only the other how it votes.
  if (from.name === ${one} && message.kind === 'vote') return to.name === ${other}
}
`
  }[name]
}
