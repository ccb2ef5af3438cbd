/** Says how each example of the manual, and of the last release's manual, is tested. */

/**
 * Maps each example of the last release that fails today to a phrase of its step under Upgrading in the changelog.
 * After a release, empty this table, and delete the examples that only the release before it had.
 */
export const BROKEN_SINCE_RELEASE: Record<string, string> = {}

export const SERVER_COMMAND = 'npx quorumble'
export const SERVER_URL = 'http://127.0.0.1:8080'

/** Maps each example that has no run of its own to the test, the CI step or the command that runs it. */
export const RUN_ELSEWHERE: Record<string, string> = {
  'npm start': 'e2e/rooms/leaving.spec.ts',
  'npm test': '.ci/run',
  'quorumble try mine.js --watch': 'server/cli/agent/tryCommand.test.ts',
  'npm pack': 'e2e/support/installed.ts',
  'npm install --ignore-scripts ./quorumble-VERSION.tgz': 'e2e/support/installed.ts',
  'npm install --global --prefix /usr/local ./quorumble-VERSION.tgz': 'Containerfile',
  'npm run sim:long -- --minutes 60': '.github/workflows/nightly.yml',
  'pay.js': 'e2e/package/installedBrowserLibrary.spec.ts',
  'payments.js': 'e2e/library/browserLibrary.spec.ts',
  'wallet.html': 'e2e/browsers/library.suite.ts',
  'auction.html': 'e2e/apps/applications.spec.ts',
  'vite.config.mjs': 'e2e/apps/appFromVite.spec.ts',
  'partition.test.mjs': 'node --test partition.test.mjs',
  'protocol.js': 'quorumble check protocol.js',
  'sign.mjs': 'node sign.mjs | curl'
}

export const NOT_RUNNABLE: Record<string, string> = {
  'cp deploy/quorumble.service /etc/systemd/system/': 'needs root',
  'echo QUORUMBLE_PUBLIC_URL=https://class.example >> /etc/quorumble.env': 'needs root',
  'cp deploy/nginx.conf /etc/nginx/conf.d/quorumble.conf': 'needs root',
  'systemctl reload nginx': 'needs root and systemd',
  'quorumble --operator-url --data /var/lib/quorumble': 'needs the service’s data folder',
  'systemctl enable --now quorumble': 'needs root and systemd',
  'podman build --format docker -t quorumble .': 'needs a container engine',
  'podman run -p 8080:8080 -v quorumble:/data -v quorumble-state:/state quorumble': 'needs a container engine'
}

export interface Run {
  /** The command that runs the example, if that is a file. */
  command?: string
  /** Set if the command runs until it is stopped. The test stops it once it has printed `expectedOutput`. */
  longRunning?: true
  /** Options that are added to save time. */
  shortenedBy?: string
  exitCode?: number
  expectedOutput: RegExp
}

/** The simulator checks its options and stops before the first seed. Its own tests run these scenarios in full. */
const OPTIONS_ONLY: Run = { shortenedBy: '--max-seconds 0', expectedOutput: /: 0 seeds, .* 0 violations, 0 stalls$/m }

/** Plays an agent's file with backing, as in a match, and in a chaos room. It must be ranked without an error in both. */
export const agentCommands = (file: string): string[] => [
  `quorumble try ${file} --seeds 1 --blocks 40 --no-house`,
  `quorumble try ${file} --seeds 1 --blocks 12 --family chaos`
]
export const RANKED_WITHOUT_ERROR: Run = { expectedOutput: /^(?![^]*(?: failed\.|had an error))[^]*\nReplay: / }

/** The order matters, because some commands use files that earlier ones create. */
export const WHILE_SERVER_RUNS: Record<string, Run> = {
  'quorumble --join http://192.168.0.7:8080 --port 8081 --data second': {
    longRunning: true,
    expectedOutput: /data in second/
  },
  'quorumble agent my.toml my.js --join http://192.168.0.7:8080': { longRunning: true, expectedOutput: /is in room/ },
  'quorumble try my.toml my.js --family chaos --seeds 20': {
    shortenedBy: '--seeds 1 --blocks 4',
    expectedOutput: /Blocks won[^]*\d +my\n/
  },
  'quorumble --backup saved-rooms': { expectedOutput: /saved-rooms/ },
  'quorumble try --new mine.js': { expectedOutput: /^Wrote mine\.js/ },
  'quorumble try mine.js --field 30': {
    shortenedBy: '--seeds 1 --blocks 16',
    expectedOutput: /(?:\(house\)\n[^]*?){25}/
  },
  'quorumble try mine.js --compare old.js --seeds 40': {
    shortenedBy: '--seeds 2 --blocks 16',
    expectedOutput: /^mine went from /m
  },
  'quorumble try hand-ins --csv --save match.json': {
    shortenedBy: '--seeds 2 --blocks 16',
    expectedOutput: /^1,"(ada|guide)","file",2,[^]*Saved match\.json/m
  },
  'npx quorumble testnet --nodes 4': { longRunning: true, expectedOutput: /The testnet is running at/ },
  // The output includes standard error, where the testnet names the server's variables that this test sets.
  'npx quorumble testnet --port 0 --json': {
    longRunning: true,
    expectedOutput: /^(?:Warning: quorumble testnet ignores .+\n)*\{"url":"http:.+\}\n$/
  },
  'node --test partition.test.mjs': { expectedOutput: /pass 1\n. fail 0/ },
  'quorumble check protocol.js --attacks delay,loss,restart': {
    shortenedBy: '--runs 50',
    expectedOutput: /No violation in 50 runs/
  },
  'quorumble check protocol.js --save counterexample.js': { exitCode: 1, expectedOutput: /Saved counterexample.js/ },
  'quorumble check submissions --exercise leader --out grades.csv': {
    shortenedBy: '--runs 50',
    expectedOutput: /1 without a violation.* The table is in grades.csv/
  },
  'quorumble check submissions --exercise leader --gradebook course.csv --column "Lab 1"': {
    shortenedBy: '--runs 5',
    expectedOutput: /for 1 of 1 students. Upload course-graded.csv/
  },
  'auction.test.mjs': { command: 'node auction.test.mjs', expectedOutput: /^All copies agree on 5\.\n$/ },
  'grade.mjs': { command: 'node grade.mjs', expectedOutput: /^No violation in 500 runs/ },
  'counter.mjs': { command: 'node counter.mjs', expectedOutput: /^0 clicks[^]*^1 clicks/m },
  'light.mjs': { command: `node light.mjs ${SERVER_URL}`, expectedOutput: /^The transfer is final/m },
  'peer.mjs': { command: `node peer.mjs ${SERVER_URL}`, expectedOutput: /^Sent 1\.5 in transaction/m },
  'drive.mjs': { command: `node drive.mjs ${SERVER_URL}`, expectedOutput: /"kind":"answer"[^]*"blocks":0/ },
  'testnet.mjs': { command: 'node testnet.mjs', expectedOutput: /^\d+ \d+\nhttp:\S+ \d+\n$/ },
  'quorumble page site --room https://class.example': { expectedOutput: /join the room at https:..class.example/ },
  'quorumble page site': { expectedOutput: /The page is in site/ },
  'npm run sim -- --seeds 1 --seed-start 3 --export run.jsonl': {
    shortenedBy: '--nodes 1 --byzantine 0 --minutes 2',
    expectedOutput: /: 1 seeds, .* 0 violations, 0 stalls$/m
  },
  'npm run sim -- --family midnight --nodes 4 --byzantine 1 --seeds 200': OPTIONS_ONLY,
  'npm run sim -- --seeds 1 --seed-start 17 --verbose': OPTIONS_ONLY,
  'npm run sim -- --mutant proofs-withheld --seeds 1 --seed-start 9 --shrink': OPTIONS_ONLY,
  'npm run sim -- --visitors passing --minutes 60 --seeds 10 --trust-own': OPTIONS_ONLY,
  'npm run sim -- --visitors passing,class,restarts --seeds 1 --seed-start 4': OPTIONS_ONLY,
  'npm run sim -- --attack heldVote --minutes 8 --seeds 1 --seed-start 3 --trust-own': OPTIONS_ONLY,
  'npm run sim -- --replay run.jsonl': { expectedOutput: /the log is the same/ },
  'npm run sim -- --flawed revote-without-lock': {
    expectedOutput: /the flawed rule fails, and the sound rule passes/
  }
}

/** These commands use the server's data folder. */
export const AFTER_SERVER_STOPS: Record<string, Run> = {
  'quorumble --export node.file --with-key': {
    expectedOutput: /Exported the node to node.file .*with its key unencrypted/
  },
  'npm start -- --export node.file': { expectedOutput: /Exported the node to node.file .*without its key/ },
  'npm start -- --import node.file': { expectedOutput: /Imported the node up to final block/ }
}
