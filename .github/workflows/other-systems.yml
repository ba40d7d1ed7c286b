# Publishing does not wait for these tests.
name: Test on macOS and Windows, and with other Rusts

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: other-systems-${{ github.ref }}
  cancel-in-progress: true

env:
  CARGO_INCREMENTAL: 0

jobs:
  test:
    # A teacher who updates a fork only wants the site. In a private repository, these systems would use a third of the
    # month's free minutes.
    if: >-
      github.event_name == 'workflow_dispatch' ||
      (!github.event.repository.private && (github.event_name == 'pull_request' || !github.event.repository.fork))
    strategy:
      fail-fast: false
      matrix:
        system: [macos-latest, windows-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: cargo xtask test ${{ github.event_name == 'pull_request' && '--ci' || '' }}
        env:
          # Windows' default has a short name (RUNNER~1), so tests would know one folder by two paths.
          TEMP: ${{ runner.temp }}
          TMP: ${{ runner.temp }}

  # The README's commands must work with the oldest Rust that it names, and with the newest.
  rust:
    if: >-
      github.event_name == 'workflow_dispatch' ||
      (!github.event.repository.private && (github.event_name == 'pull_request' || !github.event.repository.fork))
    strategy:
      fail-fast: false
      matrix:
        rust: ['1.100', stable]
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
        with:
          rust: ${{ matrix.rust }}
      - run: cargo xtask test --quick
