/** Finds and installs the programs that the cross-browser suite needs besides Chromium. */
import { delimiter } from 'node:path'
import { failureOf, installOnDebian, which } from './systemPackages.ts'

/** Each program's command names in order of preference, and the Debian package that provides it. */
const PROGRAMS = {
  firefox: { commands: ['firefox-esr', 'firefox'], debian: 'firefox-esr' },
  gjs: { commands: ['gjs'], debian: 'gjs' },
  xdotool: { commands: ['xdotool'], debian: 'xdotool' },
  xvfb: { commands: ['Xvfb'], debian: 'xvfb' },
  import: { commands: ['import'], debian: 'imagemagick' },
  convert: { commands: ['convert'], debian: 'imagemagick' },
  montage: { commands: ['montage'], debian: 'imagemagick' },
  faketime: { commands: ['faketime'], debian: 'faketime' },
  nginx: { commands: ['nginx'], debian: 'nginx-light' },
  openssl: { commands: ['openssl'], debian: 'openssl' }
}

/** WebKitGTK is a library, which GJS loads through this package. */
const WEBKIT_PACKAGE = 'gir1.2-webkit2-4.1'

export type Program = keyof typeof PROGRAMS

/**
 * @returns its path
 * @throws Error if it is not installed
 */
export function browserProgram(program: Program): string {
  const { commands, debian } = PROGRAMS[program]
  const path = which(commands)
  if (!path) throw new Error(`${commands[0]} is not on the PATH. Install it (Debian: apt-get install ${debian}).`)
  return path
}

const hasWebKit = () => failureOf(['gjs', '-c', "imports.gi.versions.WebKit2 = '4.1'; imports.gi.WebKit2"]) === null

/** @returns the Debian packages that are missing */
function missingPackages(): string[] {
  const missing = Object.values(PROGRAMS).filter(({ commands }) => !which(commands))
  return [...new Set(missing.map(({ debian }) => debian)), ...(hasWebKit() ? [] : [WEBKIT_PACKAGE])]
}

/**
 * Installs missing programs on Debian.
 * @throws Error that lists what is still missing
 */
export function ensureBrowsers() {
  // Debian keeps nginx in a folder that only root has on its PATH.
  process.env.PATH = [process.env.PATH, '/usr/sbin'].join(delimiter)
  const wanted = missingPackages()
  if (wanted.length === 0) return
  installOnDebian(wanted)
  const missing = missingPackages().join(' ')
  if (missing)
    throw new Error(
      `The cross-browser suite needs Linux with Firefox, WebKitGTK, GJS, Xvfb, xdotool, ImageMagick, faketime, nginx and OpenSSL, and some are missing. On Debian, run: sudo apt-get install ${missing}`
    )
}
