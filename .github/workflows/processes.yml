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
      image: node:22-bookworm
      options: --init
    timeout-minutes: 240
    steps:
      - run: apt-get update -qq && apt-get install -y -qq openjdk-17-jdk maven procps
      - uses: actions/checkout@v5
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v2 # .ci/install-tools gets geckodriver with it
      - run: .ci/run --processes
