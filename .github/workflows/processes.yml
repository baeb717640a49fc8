# Each night, runs all slow tests with every node in a process of its own.
name: processes

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  all-checks:
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      options: --init
    timeout-minutes: 240
    steps:
      - run: apt-get update -qq && apt-get install -y -qq procps
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/build-tools
      - run: .ci/run --processes
