# Twice a week, runs each part of the long tests (-Pprove and -Pfaces) as a job of its own.
name: prove

on:
  schedule:
    - cron: '43 3 * * 3,6'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-latest
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        run: echo "parts=$(.ci/prove | jq --raw-input . | jq --slurp --compact-output .)" >>"$GITHUB_OUTPUT"

  part:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      options: --init
    timeout-minutes: 35
    steps:
      - run: apt-get update -qq && apt-get install -y -qq procps golang-go
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # UpgradeTest builds a released commit
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/build-tools
      - run: .ci/install-tools
      - run: npm install --prefix .ci --no-package-lock --ignore-scripts # axe-core, for the site
      - run: .ci/prove "$PART"
        env:
          PART: ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ matrix.part }}
          path: '**/target/reports-*'
