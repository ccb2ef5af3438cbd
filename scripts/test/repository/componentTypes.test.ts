/** @module-tag slow */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { root } from '../../build/runCommand.ts'
import { componentCheckCommand } from '../staticChecks.ts'

// With an unsuitable configuration, svelte-check reports success without having checked anything.
it('finds a wrong prop, whichever way the component is imported', () => {
  mkdirSync(join(root, '.cache'), { recursive: true })
  const project = mkdtempSync(join(root, '.cache', 'components-'))
  onTestFinished(() => rmSync(project, { recursive: true }))
  for (const path of [
    'package.json',
    'tsconfig.app.json',
    'tsconfig.components.json',
    'config',
    'svelte.config.js',
    'src/app/ui/Bar.svelte'
  ])
    cpSync(join(root, path), join(project, path), { recursive: true })
  const imports = { ByName: '#app/ui/Bar.svelte', ByPath: './ui/Bar.svelte' }
  for (const [name, from] of Object.entries(imports))
    writeFileSync(
      join(project, `src/app/${name}.svelte`),
      `<script lang="ts">import Bar from '${from}'</script><Bar share="half" />`
    )

  const [program, ...options] = componentCheckCommand()
  const { stdout } = spawnSync(program, options, { cwd: project, encoding: 'utf8' })
  for (const name of Object.keys(imports)) expect(stdout).toContain(`${name}.svelte`)
  expect(stdout.match(/'string' is not assignable to type 'number'/g)).toHaveLength(2)
})
