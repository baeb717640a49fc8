#!/usr/bin/env bash
# Gradescope runs this once, when it builds its image. The zip file has the lab and its Java.
set -eu
cd "$(dirname "$0")"
chmod +x run_autograder lab/lab-shell/lab lab/runtime/bin/* lab/runtime/lib/jspawnhelper

# The languages of the students' programs. Add the package of another one here. If one cannot be
# installed, the build fails, and no student loses a point.
has_programs='@PROGRAMS@'
if $has_programs; then
  apt-get update -qq
  # The plain packages golang-go and nodejs are too old for what students write.
  go=$(apt-cache pkgnames golang-1. | grep -E '^golang-1\.[0-9]+-go$' | sort -V | tail -n 1)
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends ca-certificates curl libatomic1 python3 "$go"
  bash install-node languages
  ln -s -f "$(dpkg -L "$go" | grep '/bin/go$' | head -n 1)" languages/bin/go
  languages/bin/go version
fi

# The archives of loaded classes save time and memory in each run.
lab/runtime/bin/java -Xshare:dump >/dev/null
home=$(mktemp -d)
LAB_ARCHIVES=now lab/lab-shell/lab --home "$home" -c 'assignment lint assignment.zip'
rm -rf "$home"
