/** Lists the questions that run a trial, each with the answer that describes the run of the other rule. */

export const ABOUT_FLAWED_RULE = {
  'own-block': { prediction: 'all', transfer: 'neither' },
  validity: { prediction: 'rejected' },
  'quorum-size': { prediction: 'halts' },
  'two-phases': { prediction: 'safe' },
  veto: { prediction: 'outvoted' },
  'same-leader': { prediction: 'always' },
  grinding: { prediction: 'fair' },
  'proof-of-space': { prediction: 'storers' },
  'forced-recovery': { prediction: 'majority' }
}

export const ABOUT_SOUND_RULE = {
  'two-phases': { transfer: 'fork' },
  grinding: { transfer: 'always' },
  'proof-of-space': { transfer: 'halts' }
}
