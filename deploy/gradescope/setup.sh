#!/usr/bin/env bash
# Gradescope runs this once, while it builds the autograder. Zip it with run_autograder, your assignment as task.toml,
# and the package quorumble-<version>.tgz. docs/guides/workbench.md has the steps.
set -euo pipefail
cd "${AUTOGRADER:-/autograder}"

for file in source/task.toml source/quorumble-*.tgz; do
  if [[ ! -f $file ]]; then
    echo "The zip archive has no ${file#source/}. Add it beside setup.sh, and not in a folder." >&2
    exit 1
  fi
done

# Ubuntu's own Node is too old. The package needs 26.1 or later.
if ! node -e "const [major, minor] = process.versions.node.split('.').map(Number)
  process.exit(major > 26 || (major === 26 && minor >= 1) ? 0 : 1)" 2>/dev/null; then
  # Node's official build needs this library, which Ubuntu's base image lacks.
  apt-get update
  apt-get install --yes --no-install-recommends libatomic1
  releases=${NODE_RELEASES:-https://nodejs.org/dist/latest-v26.x}
  checksum=$(curl -fsSL "$releases/SHASUMS256.txt" | grep 'linux-x64\.tar\.gz$')
  archive=${checksum##* }
  curl -fsSLO "$releases/$archive"
  sha256sum --check <<<"$checksum"
  mkdir -p node
  tar -xzf "$archive" --strip-components 1 -C node
fi

# The package includes its dependencies, and unpacks into the folder "package".
tar -xzf source/quorumble-*.tgz

# run_autograder derives each upload's seed from this secret.
head -c 32 /dev/urandom >secret

# Grading an empty upload reports a mistake in the assignment now, and not to the first student.
trial=$(mktemp -d)
PATH="$PWD/node/bin:$PATH" node package/program/quorumble.mjs check "$trial" --assignment source/task.toml \
  --gradescope "$trial/results.json" >/dev/null || [[ -f $trial/results.json ]]
rm -r "$trial"
