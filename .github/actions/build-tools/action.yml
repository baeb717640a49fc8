name: build-tools
description: Installs Java 25, Maven 3.10, Node.js 26, and micromamba, with which .ci/install-tools gets geckodriver

runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: 25
        cache: maven
    - uses: mamba-org/setup-micromamba@v3
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    # Debian and the runners have an older Maven.
    - shell: bash
      run: |
        .ci/install-maven "$RUNNER_TEMP/maven"
        echo "$RUNNER_TEMP/maven/bin" >>"$GITHUB_PATH"
