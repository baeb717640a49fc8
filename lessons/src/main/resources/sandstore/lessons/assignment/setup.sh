#!/usr/bin/env bash
# Gradescope runs this once, when it builds its image. The zip file has the lab and its Java.
set -eu
cd "$(dirname "$0")"
chmod +x run_autograder lab/lab-shell/lab lab/runtime/bin/* lab/runtime/lib/jspawnhelper

# The languages of the students' programs. Add the package of another one here. If one is missing,
# the points of its programs are unknown.
languages='@LANGUAGES@'
missing=()
for language in $languages; do
  command -v "${language%:*}" >/dev/null || missing+=("${language#*:}")
done
if [ ${#missing[@]} -gt 0 ]; then
  { apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq "${missing[@]}"; } ||
    echo "could not install ${missing[*]}" >&2
fi

# The archives of loaded classes save time and memory in each run.
lab/runtime/bin/java -Xshare:dump >/dev/null
home=$(mktemp -d)
LAB_ARCHIVES=now lab/lab-shell/lab --home "$home" -c 'assignment lint assignment.zip'
rm -rf "$home"
