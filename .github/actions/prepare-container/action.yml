name: Prepare the container
description: Gives the tests what a Debian container with a fresh checkout lacks.

runs:
  using: composite
  steps:
    - name: Let git read the checkout, which another user owns
      shell: bash
      run: git config --system --add safe.directory '*'
    - name: Fetch the package lists, without which promtool cannot be downloaded
      shell: bash
      run: apt-get update
    - uses: actions/cache@v6
      with:
        path: ~/.npm
        key: npm-container-${{ hashFiles('package-lock.json') }}
