/** Takes the place of `fake-indexeddb/auto` in a browser, so that a test meets the engine's own IndexedDB. */
if (!String(indexedDB.open).includes('[native code]')) throw new Error('IndexedDB is not the browser’s own.')
if (isSecureContext) throw new Error('The storage tests must run on plain http, as a class does.')
