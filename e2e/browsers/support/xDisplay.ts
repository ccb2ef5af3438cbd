/** A virtual X display with a mouse and a keyboard, for a browser that has no headless mode. */
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { promisify } from 'node:util'
import { browserProgram } from '#scripts/test/browserPrograms'
import { DOUBLE_CLICK_MS, type Key, type Point, type Size } from './driver.ts'

/** The size and colour depth. The mouse starts in the middle, which must not be over a window. */
const SCREEN = '2600x900x24'
/** The pause in seconds between the moves of a drag, without which the toolkit merges them. */
const DRAG_PAUSE = 0.03

export class XDisplay {
  readonly name: string
  readonly stop: () => void

  private constructor(name: string, stop: () => void) {
    this.name = name
    this.stop = stop
  }

  static async start(): Promise<XDisplay> {
    const args = ['-displayfd', '1', '-screen', '0', SCREEN, '-dpi', '96', '-nolisten', 'tcp', '-noreset']
    // The server stays in this process group, so interrupting the run stops it too.
    const server = spawn(browserProgram('xvfb'), args, { stdio: ['ignore', 'pipe', 'ignore'] })
    const [number] = await once(server.stdout, 'data')
    return new XDisplay(`:${String(number).trim()}`, () => void server.kill())
  }

  click(x: number, y: number): Promise<unknown> {
    return this.#run('xdotool', 'mousemove', x, y, 'click', 1)
  }

  doubleClick(x: number, y: number): Promise<unknown> {
    return this.#run('xdotool', 'mousemove', x, y, 'click', '--repeat', 2, '--delay', DOUBLE_CLICK_MS, 1)
  }

  drag([first, ...others]: readonly Point[]): Promise<unknown> {
    const moves = others.flatMap(point => ['sleep', DRAG_PAUSE, 'mousemove', ...point])
    return this.#run('xdotool', 'mousemove', ...first!, 'mousedown', 1, ...moves, 'sleep', DRAG_PAUSE, 'mouseup', 1)
  }

  type(keys: string): Promise<unknown> {
    return this.#run('xdotool', 'type', '--', keys.replaceAll('\n', '\r'))
  }

  press(keys: readonly Key[]): Promise<unknown> {
    return this.#run('xdotool', 'key', keys.join('+'))
  }

  /** Writes a PNG of the display's top left corner. */
  screenshot({ width, height }: Size, file: string): Promise<unknown> {
    return this.#run('import', '-silent', '-window', 'root', '-crop', `${width}x${height}+0+0`, '+repage', file)
  }

  #run(program: 'xdotool' | 'import', ...args: (string | number)[]): Promise<unknown> {
    const env = { ...process.env, DISPLAY: this.name, LC_ALL: 'C.UTF-8' }
    return promisify(execFile)(browserProgram(program), args.map(String), { env })
  }
}
