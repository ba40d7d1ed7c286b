# All logic is in xtask, so each command also runs on your own machine. See .github/CONTRIBUTING.md.
name: Test and publish

on:
  push:
    branches: [main]
    tags: ['v[0-9]+.[0-9]+.[0-9]+*']
  pull_request:
  workflow_dispatch:
    inputs:
      skip-tests:
        description: Publish the site without running the tests
        type: boolean
        default: false

permissions: {}

# One run per branch at a time, so that an older site never replaces a newer one. A run by hand has the branch's newest
# commit, so it cancels an earlier run instead of waiting for it. That does not hold for a tag, or for a re-run.
concurrency:
  group: publish-${{ github.ref }}
  cancel-in-progress: >-
    ${{ github.event_name == 'pull_request' ||
    (github.event_name == 'workflow_dispatch' && github.ref_type == 'branch' && github.run_attempt == '1') }}

env:
  CARGO_INCREMENTAL: 0

jobs:
  pages-are-off:
    if: github.ref == 'refs/heads/main' && !github.event.repository.has_pages
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - run: |
          echo "::warning title=GitHub Pages is off::$ADVICE"
          echo "GitHub Pages is off. $ADVICE" >> "$GITHUB_STEP_SUMMARY"
        env:
          ADVICE: >-
            To publish the site, open Settings → Pages, and set Source to GitHub Actions.
            Then choose Actions → Test and publish → Run workflow.
            On the free plan, Pages needs a public repository.

  linux:
    # Students keep their labs in private repositories, where minutes are limited. A push there starts this job only if
    # there is something to publish.
    if: >-
      !github.event.repository.private || github.event.repository.has_pages ||
      github.event_name != 'push' || github.ref_type == 'tag'
    runs-on: ubuntu-latest
    # As root on Debian, xtask installs all three browsers, so no suite is skipped.
    container:
      image: rust:1-bookworm
      options: --init --shm-size=2g
    timeout-minutes: 120
    permissions:
      contents: read
      pages: read
    env:
      # The steps have different home folders.
      npm_config_cache: /root/.npm
      # A private repository runs all tests only by hand or for a release. A teacher's fork publishes its site after the
      # quick tests, so that a browser update cannot block it.
      IS_QUICK: >-
        ${{ (github.event.repository.private && github.event_name != 'workflow_dispatch' && github.ref_type != 'tag') ||
        (github.event.repository.fork && github.ref == 'refs/heads/main') }}
      # A run by hand always tries, because Pages may have been turned on since it began.
      IS_FOR_PAGES: >-
        ${{ github.ref == 'refs/heads/main' &&
        (github.event.repository.has_pages || github.event_name == 'workflow_dispatch') }}
    outputs:
      is-for-pages: ${{ env.IS_FOR_PAGES }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      # A release is built from the sources alone.
      - uses: actions/cache@v6
        if: github.ref_type != 'tag'
        with:
          path: |
            /usr/local/cargo/registry
            /root/.npm
            target
          key: >-
            linux-${{ env.IS_QUICK }}-${{ hashFiles('Cargo.*', 'web/package-lock.json', '.github/actions/tools/*') }}
      - run: >-
          cargo xtask test
          ${{ (env.IS_QUICK == 'true' && '--quick') || (github.event_name == 'pull_request' && '--ci') || '' }}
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
        if: env.IS_FOR_PAGES == 'true' || github.ref_type == 'tag'
        env:
          RAFT_PLAYGROUND_SITE_URL: ${{ steps.site.outputs.base_url }}
          RAFT_PLAYGROUND_REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
      - uses: actions/upload-pages-artifact@v5
        if: env.IS_FOR_PAGES == 'true'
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
    if: needs.linux.outputs.is-for-pages == 'true'
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - name: Refuse to publish an older site again
        if: github.run_attempt != '1'
        run: |
          if [ "$(gh api "repos/$GITHUB_REPOSITORY/git/ref/heads/main" --jq .object.sha)" != "$GITHUB_SHA" ]; then
            echo "::error::main has a newer commit. To publish it, choose Run workflow."
            exit 1
          fi
        env:
          GH_TOKEN: ${{ github.token }}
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
      - uses: actions/checkout@v7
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
