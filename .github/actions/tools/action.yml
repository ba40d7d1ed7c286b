name: Install Rust and Node
description: Installs the two prerequisites. xtask gets every other tool.

runs:
  using: composite
  steps:
    # A newer Rust brings new lints and changes the size of the first load, which would break a teacher's fork.
    - run: |
        rustup toolchain install 1.95.0 --profile minimal --component clippy,rustfmt --no-self-update
        rustup default 1.95.0
      shell: bash
    # The oldest Node that we support.
    - uses: actions/setup-node@v6
      with:
        node-version: 20
        package-manager-cache: false
