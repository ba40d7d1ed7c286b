# All logic is in xtask, so each command also runs on your own machine. See .github/CONTRIBUTING.md.
name: Test and publish

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
  workflow_dispatch:
    inputs:
      skip-tests:
        description: Publish the site without running the tests
        type: boolean
        default: false

permissions: {}

# One run per branch at a time, so that an older site never replaces a newer one.
concurrency:
  group: publish-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  CARGO_INCREMENTAL: 0

jobs:
  linux:
    runs-on: ubuntu-latest
    # As root on Debian, xtask installs all three browsers, so no suite is skipped.
    container:
      image: rust:1-bookworm
      options: --init --shm-size=2g
    timeout-minutes: 120
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      # A teacher's fork publishes its site after the quick tests, so that a browser update cannot block it.
      - run: >-
          cargo xtask test
          ${{ github.event_name == 'pull_request' && '--ci' || '' }}
          ${{ github.event.repository.fork && github.ref == 'refs/heads/main' && '--quick' || '' }}
        if: ${{ !inputs.skip-tests }}
        env:
          RAFT_PLAYGROUND_NO_SKIPS: 1
          # Firefox does not start as root in a home folder that another user owns.
          HOME: /root
      # Only this branch goes to Pages. A release's zip may be hosted anywhere.
      - id: site
        uses: actions/configure-pages@v6
        if: github.ref == 'refs/heads/main' && github.event.repository.has_pages
      - run: cargo xtask package ${{ vars.WITHOUT_LAB && '--without-lab' || '' }}
        env:
          RAFT_PLAYGROUND_SITE_URL: ${{ steps.site.outputs.base_url }}
          RAFT_PLAYGROUND_REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
      - uses: actions/upload-pages-artifact@v5
        if: github.ref == 'refs/heads/main'
        with:
          path: target/package/site
      - uses: actions/upload-artifact@v7
        if: github.ref_type == 'tag'
        with:
          name: package
          path: |
            target/package/*.zip
            target/package/*.tgz
            target/package/SHA256SUMS
          if-no-files-found: error

  pages:
    needs: linux
    # A run started by hand always tries, so that GitHub tells you if Pages is still off.
    if: >-
      github.ref == 'refs/heads/main' &&
      (github.event.repository.has_pages || github.event_name == 'workflow_dispatch')
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5

  release:
    needs: linux
    if: github.ref_type == 'tag' && github.event_name == 'push'
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: package
          path: target/package
      - run: cargo xtask release "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
