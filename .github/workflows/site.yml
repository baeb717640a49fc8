# Plays all lessons, and keeps the static site as a zip. A release and GitHub Pages both use it.
name: site

on: workflow_call

permissions:
  contents: read

jobs:
  record:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/build-tools
      - run: lab-shell/lab -c 'lesson site sandstore-site' && zip -r -q sandstore-site.zip sandstore-site
        env:
          LAB_ARCHIVES: now
      - uses: actions/upload-artifact@v7
        with:
          name: site
          path: sandstore-site.zip
