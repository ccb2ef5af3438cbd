import type { AgentProgram } from '#agent/config/config'

export const isSameProgram = (a: AgentProgram, b: AgentProgram): boolean => a.toml === b.toml && a.script === b.script
