/** Text for the student who volunteers for the experiment "Byzantine node". */
export const volunteerText = {
  byzantine: 'Your node will break the rules on its next turn to propose.',
  byzantineMore:
    'Your node will sign two different blocks. Its signatures will prove that it cheated, so it will be permanently excluded. You can then rejoin as a new node, and keep your name and score.',
  caught: 'Your node was caught.',
  caughtMore:
    'Its two signatures proved that it broke the rules, so it is permanently excluded. Its last votes count for a few more blocks, because validators are chosen in advance.',
  volunteerPrompt:
    'Will you let your node break the rules? It will be caught and lose its deposit (play money) and its right to vote, but you can rejoin as a new node.',
  cannotVolunteer: 'Only a device that votes can volunteer, because the node must propose a block.',
  volunteer: 'I volunteer',
  newNode: 'Rejoin as a new node'
}
