/** What a running node says when its room needs a later release (`divergence: 'rules'`). */
export const NEWER_RULES = 'The room has switched to rules that this version does not support. Upgrade Quorumble.'
