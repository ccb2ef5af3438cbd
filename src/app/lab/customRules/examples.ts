/**
 * An example script for each function that custom rules can define. The examples use the names of
 * the nodes in the current run.
 */

export type ExampleName = 'rank' | 'taste' | 'lie'

/** Returns the source of an example, given the names of the run's nodes (at least three). */
export function exampleOf(name: ExampleName, [first, second]: readonly string[]): string {
  const [one, other] = [first, second].map(each => JSON.stringify(each))
  return {
    rank: `// Ranks the proposers. The lowest number goes first.
function rank(node, height) {
  // Prefer the node with the fewest blocks so far.
  return node.made
}
`,
    taste: `// Returns a node's vote delay, in slots of 1.2 s.
function taste(voter, block) {
  // One node dislikes another node's blocks.
  if (voter.name === ${other} && block.proposer.name === ${one}) return 2
  return 0
}
`,
    lie: `// Intercepts a message. Return false to withhold it.
function lie(from, to, message) {
  // One node sends its votes to only one other node.
  if (from.name === ${one} && message.kind === 'vote') return to.name === ${other}
}
`
  }[name]
}
