name: Install Rust and Node
description: Installs the two prerequisites. xtask gets every other tool.

inputs:
  rust:
    description: The Rust toolchain
    # A newer Rust brings new lints and changes the size of the first load, which would break a teacher's fork.
    default: 1.100.1

runs:
  using: composite
  steps:
    - run: |
        rustup toolchain install "$TOOLCHAIN" --profile minimal --component clippy,rustfmt --no-self-update
        rustup default "$TOOLCHAIN"
      shell: bash
      env:
        TOOLCHAIN: ${{ inputs.rust }}
    # The oldest Node that we support.
    - uses: actions/setup-node@v7
      with:
        node-version: 26
        package-manager-cache: false
