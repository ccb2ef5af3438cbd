/** Loads the presets and the example scripts from the page's host. */
import type { AgentProgram } from '#agent/config/config'
import type { PresetName } from '#agent/config/presets'
import { commonText } from '../../i18n/index.ts'

/** @throws if the file cannot be fetched */
export async function fetchAgentFile(file: string): Promise<string> {
  const response = await fetch(new URL(`agents/${file}`, document.baseURI))
  if (!response.ok) throw new Error(commonText.fileFailed(file, response.status))
  return response.text()
}

/** @throws if the file cannot be fetched */
export async function fetchPresetProgram(name: PresetName): Promise<AgentProgram> {
  return { toml: await fetchAgentFile(`${name}.toml`), script: null }
}
