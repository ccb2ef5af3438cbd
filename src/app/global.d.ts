/** The version from package.json, injected by the build. */
declare const __APP_VERSION__: string
