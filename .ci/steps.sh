# shellcheck shell=bash
# What .ci/run and .ci/quick share. They set `logs`, the folder for the logs of their steps.
: "${logs:?}"
rm -rf "$logs"
mkdir -p "$logs"
export MAVEN_OPTS="${MAVEN_OPTS:-} -XX:+UseSerialGC -Xms1g"

# Runs a command, and records its result and its times under the name in the first argument.
step() {
  local name=$1 result=passed TIMEFORMAT='%0R %0U %0S' elapsed user system
  shift
  # Without the subshell, the time would include other steps that end meanwhile.
  (time "$@" 2>&1 | tee "$logs/$name.log") 2>"$logs/$name.time" || result=FAILED
  read -r elapsed user system <"$logs/$name.time"
  printf '%-6s %7d %9d  %s\n' $result "$elapsed" $((user + system)) "$name" | tee -a "$logs/results"
}

# The same for a step that runs beside another one. Its output appears in one piece, when it ends.
side_step() {
  step "$@" >"$logs/$1.out"
  cat "$logs/$1.out"
}

# Reads the paths of test sources, and prints their classes as a list for -Dtest. With such a list,
# Maven starts no JVM for the other modules.
class_list() {
  sed 's#.*/src/test/java/##; s#\.java$##' | paste -s -d , -
}

slow_sources() {
  git grep --untracked -l -F '@Tag("slow")' -- '*/src/test/java/*Test.java'
}

# On a shared disk, an fsync can wait seconds for the large files of another test, and nodes then miss
# their timeouts. So the slow tests keep their files in memory where there is room.
new_test_folder() {
  local parent=${TMPDIR:-/tmp}
  if [ "$(df -Pk /dev/shm 2>/dev/null | awk 'NR == 2 { print ($4 > 4000000) }')" = 1 ] && ! grep -q ' /dev/shm .*noexec' /proc/mounts; then
    parent=/dev/shm
  fi
  mktemp -d "$parent/sandstore-XXXXXX"
}

# Fails if a step has failed.
print_summary() {
  echo 'The test classes with the most processor time; all of them are in the files "times":'
  echo '  processor children elapsed'
  cat "$logs"/*/times | sort -rn | sed -n '1,15s/^/    /p'
  echo "The steps, $SECONDS s in all; their logs are in $logs:"
  echo '         elapsed processor'
  sed 's/^/  /' "$logs/results"
  # Last, because a service may show only the end of the output.
  cat "$logs"/*/failures | sed -n '1s/^/The failed tests: /; 1,18p'
  ! grep -q '^FAILED' "$logs/results"
}
