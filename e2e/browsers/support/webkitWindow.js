/**
 * A WebKitGTK browser without a toolbar, which runs under GJS. WebKit's own WebDriver cannot serve instead, because
 * its sessions are always private and its window is wider than a phone.
 *
 * The only argument holds the options as JSON. Each line of the standard input is a call, `{ id, method, tab, args }`,
 * and gets a line `{ id, value }` or `{ id, error }` on file descriptor 3. A page's error is a line `{ pageError }` there.
 * The pages' consoles go to the standard output.
 */
import Gio from 'gi://Gio'
import GLib from 'gi://GLib'
import Gtk from 'gi://Gtk?version=3.0'
import WebKit from 'gi://WebKit2?version=4.1'
import { programArgs } from 'system'

const { certificate, profile, proxy, size, reducesMotion, userAgent, initScript, originStorageRatio } = JSON.parse(
  programArgs[0]
)

Gtk.init(null)
Gtk.Settings.get_default().gtkEnableAnimations = !reducesMotion
const storage =
  profile === null
    ? WebKit.WebsiteDataManager.new_ephemeral()
    : new WebKit.WebsiteDataManager({
        baseDataDirectory: profile,
        baseCacheDirectory: `${profile}/cache`,
        originStorageRatio
      })
storage.set_network_proxy_settings(WebKit.NetworkProxyMode.CUSTOM, WebKit.NetworkProxySettings.new(proxy, null))
const webContext = WebKit.WebContext.new_with_website_data_manager(storage)
if (certificate) webContext.allow_tls_certificate_for_host(Gio.TlsCertificate.new_from_file(certificate), '127.0.0.1')

/** Shows one of its children, and WebKit treats the others as hidden pages. */
const stack = new Gtk.Stack()
const window = new Gtk.Window({ decorated: false, defaultWidth: size.width, defaultHeight: size.height, child: stack })
// No window manager is there to give it the focus.
window.connect('map-event', () => window.present())
window.show_all()
const views = []

function bringToFront(view) {
  stack.set_visible_child(view)
  view.grab_focus()
}

function newTab() {
  const view = new WebKit.WebView({ webContext, visible: true })
  view.get_settings().set_enable_write_console_messages_to_stdout(true)
  view.get_settings().set_user_agent(userAgent)
  const frames = WebKit.UserContentInjectedFrames.ALL_FRAMES
  const script = WebKit.UserScript.new(initScript, frames, WebKit.UserScriptInjectionTime.START, null, null)
  const content = view.get_user_content_manager()
  content.add_script(script)
  content.connect('script-message-received::pageError', (_content, message) =>
    replies.put_string(`${JSON.stringify({ pageError: message.get_js_value().to_string() })}\n`, null)
  )
  content.register_script_message_handler('pageError')
  stack.add(view)
  bringToFront(view)
  return views.push(view) - 1
}

const isOtherDocument = (view, url) => url.split('#')[0] !== view.uri?.split('#')[0]

/**
 * Resolves once the navigation that `start` begins has loaded, or has moved within the document.
 * @param awaitsCommit whether another document must arrive. If a frame of the old one navigates just then, WebKit
 *   briefly reports that it is not loading.
 */
function navigate(view, awaitsCommit, start) {
  return new Promise((resolve, reject) => {
    const end = outcome => {
      for (const handler of handlers) view.disconnect(handler)
      outcome()
    }
    const handlers = [
      view.connect('load-changed', (_view, event) => void (awaitsCommit &&= event !== WebKit.LoadEvent.COMMITTED)),
      view.connect('notify::is-loading', () => view.isLoading || awaitsCommit || end(resolve)),
      view.connect('load-failed', (_view, _event, url, error) => {
        end(() => reject(new Error(`${url} has not loaded: ${error.message}`)))
        return false
      })
    ]
    start()
  })
}

Gio._promisify(WebKit.WebView.prototype, 'call_async_javascript_function')

/** Rejects if another document arrives first. WebKit never answers a call to a page that it has put into its cache. */
function evaluate(view, expression) {
  return new Promise((resolve, reject) => {
    const handler = view.connect('load-changed', (_view, event) => {
      if (event === WebKit.LoadEvent.COMMITTED) reject(new Error('The page was left before it answered.'))
    })
    view
      .call_async_javascript_function(`return ${expression}`, -1, null, null, null, null)
      .then(result => resolve(result.to_string()), reject)
      .finally(() => view.disconnect(handler))
  })
}

const METHODS = {
  version: () => [WebKit.get_major_version(), WebKit.get_minor_version(), WebKit.get_micro_version()].join('.'),
  newTab,
  bringToFront,
  evaluate,
  goto: (view, url) => navigate(view, isOtherDocument(view, url), () => view.load_uri(url)),
  reload: view => navigate(view, true, () => view.reload()),
  back: view =>
    navigate(view, isOtherDocument(view, view.get_back_forward_list().get_back_item().get_uri()), () => view.go_back()),
  resize: (_view, { width, height }) => window.resize(width, height),
  close: view => view.destroy()
}

const calls = new Gio.DataInputStream({ baseStream: new Gio.UnixInputStream({ fd: 0 }) })
const replies = new Gio.DataOutputStream({ baseStream: new Gio.UnixOutputStream({ fd: 3 }) })

async function answer({ id, method, tab, args }) {
  let outcome
  try {
    outcome = { value: await METHODS[method](views[tab], ...args) }
  } catch (error) {
    outcome = { error: String(error) }
  }
  replies.put_string(`${JSON.stringify({ id, ...outcome })}\n`, null)
}

function readNextCall() {
  calls.read_line_async(GLib.PRIORITY_DEFAULT, null, (_stream, result) => {
    const [line] = calls.read_line_finish_utf8(result)
    if (line === null) return Gtk.main_quit()
    void answer(JSON.parse(line))
    readNextCall()
  })
}

readNextCall()
Gtk.main()
