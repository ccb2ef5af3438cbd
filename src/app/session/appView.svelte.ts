/** Connects the running application's bar with the notices of the node and the class, which load separately. */

/** The few words that stand for all notices while an application fills the window. */
export interface StatusLine {
  text: string
  tone: 'good' | 'plain' | 'warn'
  /** The button that opens the notices. `name` is its accessible name. */
  button: { label: string; name: string; isUrgent?: boolean }
}

class AppView {
  /** The title of the application that fills the window, or null if none does. */
  title = $state<string | null>(null)
  /** Null while the tab's node is not running. */
  line = $state.raw<StatusLine | null>(null)
  /** Whether the notices are open in front of the application. */
  showsNotices = $state(false)
}

export const appView = new AppView()
