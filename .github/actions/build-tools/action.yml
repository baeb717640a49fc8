name: build-tools
description: Installs Java, Maven, and micromamba, with which .ci/install-tools gets geckodriver

runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
        cache: maven
    - uses: mamba-org/setup-micromamba@v2
    # Debian and the runners have an older Maven.
    - shell: bash
      run: |
        version=3.10.3
        curl --fail --silent --show-error --location \
          "https://archive.apache.org/dist/maven/maven-3/$version/binaries/apache-maven-$version-bin.tar.gz" |
          tar -x -z -C "$RUNNER_TEMP"
        echo "$RUNNER_TEMP/apache-maven-$version/bin" >>"$GITHUB_PATH"
