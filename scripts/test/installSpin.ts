/** Finds or installs the programs that `npm run model` needs. */
import { installOnDebian, which } from './systemPackages.ts'

/** spin needs gcc to preprocess a model and to compile the verifier that it generates. */
const isInstalled = () => ['spin', 'gcc'].every(command => which([command]) !== undefined)

/** @returns installation instructions if a program is still missing */
export function ensureSpin(): string | null {
  if (!isInstalled()) installOnDebian(['spin', 'gcc', 'libc6-dev'])
  if (isInstalled()) return null
  return [
    'The model needs the spin model checker and the C compiler gcc on the PATH, and at least one is missing.',
    '  Debian, Ubuntu, WSL: sudo apt-get install spin gcc libc6-dev',
    '  macOS: xcode-select --install && brew install spin'
  ].join('\n')
}
