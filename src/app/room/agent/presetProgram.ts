/** Loads the program of a preset agent from the page's host. */
import type { AgentProgram } from '#agent/config/config'
import type { PresetName } from '#agent/config/presets'
import { t } from '../../i18n'

/** @throws if the file cannot be fetched */
export async function fetchPresetProgram(name: PresetName): Promise<AgentProgram> {
  const response = await fetch(new URL(`agents/${name}.toml`, document.baseURI))
  if (!response.ok) throw new Error(t.fileFailed(`${name}.toml`, response.status))
  return { toml: await response.text(), script: null }
}
