/** What the browser lets an application's frame do. The page, the frame and the server must agree on it. */

export const APP_FRAME_FILE = 'app-frame.html'

/** Without `allow-forms`, a form would not even fire `submit`. The policy keeps it from going anywhere. */
export const APP_SANDBOX = 'allow-scripts allow-forms'

/** Everything must be in the file. `default-src` also forbids the inner frame to navigate. */
export const APP_POLICY = [
  "default-src 'none'",
  "script-src 'unsafe-inline' 'unsafe-eval' data:",
  "style-src 'unsafe-inline'",
  'img-src data: blob:',
  'media-src data: blob:',
  'font-src data:',
  "worker-src 'none'",
  // The import map needs the base `about:blank` for a moment.
  'base-uri about:',
  "form-action 'none'"
].join('; ')
