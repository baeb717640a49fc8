# Tests each change. A tag such as v1.2.3 also gets a release with the zips of the lab, its Maven repository and the
# course as a site, and with the archives that bring their own Java.
name: build

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:

permissions:
  contents: read

jobs:
  fast-tests:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/build-tools
      - run: mvn --batch-mode test
      # Linux takes the fallbacks that macOS must find by itself.
      - run: .ci/check-readme
        env:
          LAB_ARCHIVES: now
          LAB_PORTABLE: ${{ runner.os == 'Linux' && '1' || '' }}

  all-checks:
    runs-on: ubuntu-latest
    # .ci/run installs Debian's packages. The init process collects the nodes that tests kill.
    container:
      image: node:26-bookworm
      options: --init
    timeout-minutes: 60
    steps:
      - run: apt-get update -qq && apt-get install -y -qq procps
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the linters check what has changed since the commit in .ci/linted
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # Only an argument of Maven overrides a property of the POM.
      - run: echo "-Dsource.url=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" >>.mvn/maven.config
      - run: git update-index --assume-unchanged .mvn/maven.config # or lab --version says dirty
      - uses: ./.github/actions/build-tools
      - run: .ci/run
      - uses: actions/upload-artifact@v7
        with:
          name: zip
          path: lab-shell/target/sandstore-*.zip

  with-java:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: all-checks
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/download-artifact@v8
        with:
          name: zip
      - run: .ci/check-archive "$(lab-shell/packaging/with-java sandstore-lab-*.zip)"
      - uses: actions/upload-artifact@v7
        with:
          name: with-java
          path: sandstore-lab-*.tar.gz

  site:
    if: startsWith(github.ref, 'refs/tags/v')
    uses: ./.github/workflows/site.yml

  release:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: [all-checks, with-java, site]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          merge-multiple: true
      # This fails if the tag is not the version of the build.
      - run: |
          version=${GITHUB_REF_NAME#v}
          mv sandstore-site.zip "sandstore-site-$version.zip"
          gh release create "$GITHUB_REF_NAME" sandstore-{lab,maven,site}-"$version".zip sandstore-lab-"$version"-*.tar.gz --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

  # macOS is untested, so no release waits for it. Its archive joins the release if it passes its check.
  with-java-macos:
    needs: release
    runs-on: macos-latest
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/download-artifact@v8
        with:
          name: zip
      - run: .ci/check-archive "$(lab-shell/packaging/with-java sandstore-lab-*.zip)"
      - run: gh release upload "$GITHUB_REF_NAME" sandstore-lab-*.tar.gz
        env:
          GH_TOKEN: ${{ github.token }}
