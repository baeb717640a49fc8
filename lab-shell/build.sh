# shellcheck shell=sh
# SPDX-License-Identifier: Apache-2.0
#
# Builds the jar of the lab and its archives of loaded classes. The script `lab` sources this file
# when one of them is missing or old. LAB_MAVEN_OPTS holds more arguments for Maven.
#
# Everything it makes is in lab-shell/target/lab. A lab from the zip has only archives, in archives/
# there, or below ~/.cache if that cannot be written.
#   current       the name of the build in use; as old as the start of that build, so that any
#                 source file which is newer was not in it
#   builds/NAME/  the one jar of our classes and the libraries, the list of its sources, and the
#                 archives for each Java
#   build.log     the output of Maven, and of the run that makes the archives
#   lock          the process of the launcher that is building
#   maven         the process of the Maven that was started last
#   unfinished    there while Maven builds; left behind, it says that one was cut off
# A build goes into a directory of its own and is then put in use at once, by a rename: no launcher
# sees half of one, and a lab that runs keeps the jar it was started with.
#
# It needs no symbolic link, and only tools that BusyBox has too.

# The script `lab` has set these.
: "${root:?}" "${home:?}" "${packaged:?}" "${java:?}" "${jdk?}" "${version:?}" "${options:?}" "${main:?}"
: "${jar?}" "${archive=}" "${nodes=}" "${archiving:?}" "${proc:?}"
log=$home/build.log
lock=$home/lock

say() { printf '%s\n' "$*" >&2; }
fail() { clear_progress; give_up "$@"; }
tick() { sleep 0.2 2>/dev/null || sleep 1; }

# --- progress ----------------------------------------------------------------------------------

if [ -t 2 ] && [ "${TERM:-dumb}" != dumb ]; then in_place=yes; else in_place=no; fi
shown=
drawn=no

# On a terminal the line changes where it stands; elsewhere each new one is written.
progress() {
  [ "$1" != "$shown" ] || return 0
  shown=$1
  if [ $in_place = yes ]; then
    printf '\r%s\033[K' "$1" >&2
    drawn=yes
  else
    say "$1"
  fi
}

clear_progress() {
  if [ $drawn = yes ]; then printf '\r\033[K' >&2; fi
  drawn=no
}

# Counts the files that match the arguments of find, in the folder $1 of every module.
count_files() (
  folder=$1
  shift
  cd "$root" && find ./*/"$folder" ./*/*/"$folder" ./*/*/*/"$folder" "$@" 2>/dev/null | grep -c .
)

# Each source file becomes one class file without a $ in its name. A rebuild cannot know how many
# files Maven will compile. The line changes every 2 s on a terminal, and every 10 s elsewhere.
show_build_progress() {
  if [ $in_place = yes ]; then period=10; else period=50; fi
  [ $((ticks % period)) = 0 ] || return 0
  compiled=$(count_files target/launch/classes -name '*.class' ! -name '*$*' -newer "$home/unfinished")
  if [ "$compiled" = 0 ]; then
    step='collecting the libraries and generating code'
  elif [ -e "$home/current" ]; then
    step="$compiled files compiled"
  else
    written=$(count_files src/main/java -name '*.java')
    generated=$(count_files target/launch/generated-sources -name '*.java')
    step="$compiled of $((written + generated)) files compiled"
  fi
  [ $in_place = no ] || step="$step ($(($(date +%s) - begun)) s)"
  progress "$why: $step"
}

# Ends a training run that takes too long.
show_training_progress() {
  progress "$why: warming up"
  [ "$ticks" -lt "${LAB_TRAINING_TICKS:-300}" ] || kill "$child" 2>/dev/null
}

# --- building ----------------------------------------------------------------------------------

child=
locked=no

stop_building() {
  trap '' INT TERM HUP
  if [ -n "$child" ]; then
    kill "$child" 2>/dev/null
    wait "$child" 2>/dev/null
  fi
  clear_progress
  release_lock
}

release_lock() {
  if [ $locked = yes ]; then rm -f "$lock"; fi
  locked=no
}

interrupted() {
  stop_building
  say "lab: stopped; the next start continues the build."
  trap - EXIT
  exit 130
}

# Prints the id, the start time and the host of a process; nothing if it has ended. An id alone could
# belong to another process by now.
name_process() {
  kill -0 "$1" 2>/dev/null || [ -d "$proc/$1" ] || ps -p "$1" >/dev/null 2>&1 || return 0
  if [ -r "$proc/$1/stat" ]; then
    started=$(sed 's/.*) //' "$proc/$1/stat" | awk '$1 != "Z" { print $20 }')
    [ -n "$started" ] || return 0
  else
    started=$(ps -o lstart= -p "$1" 2>/dev/null | tr -d ' ')
  fi
  printf '%s %s %s\n' "$1" "$started" "$(uname -n)"
}

is_running() { [ -n "$1" ] && [ "$(name_process "${1%% *}")" = "$1" ]; }

# Only one launcher builds at a time. With set -C, only one of them can create the file.
take_lock() {
  me=$(exec sh -c 'echo $PPID') # in a subshell, $$ would be the parent
  me=$(name_process "$me")
  owner=
  ticks=0
  until (set -C && printf '%s\n' "$me" >"$lock") 2>/dev/null; do
    before=$owner
    owner=$(cat "$lock" 2>/dev/null)
    if [ "$owner" = "$before" ]; then ticks=$((ticks + 1)); else ticks=1; fi
    case $owner in
      '') patience=10 ;; # its owner is about to write its name, or was killed before that
      *" $(uname -n)") if is_running "$owner"; then patience=$ticks; else patience=0; fi ;;
      *) patience=900 ;; # on another host, so its end cannot be seen
    esac
    if [ "$ticks" -gt "$patience" ]; then
      mv "$lock" "$lock.left.$$" 2>/dev/null || [ "$ticks" -lt 20 ] || fail "cannot write or replace $lock."
      rm -f "$lock.left.$$"
    elif [ -n "$owner" ]; then
      progress "lab: process ${owner%% *} on ${owner##* } is building; waiting for it."
    fi
    tick
  done
  locked=yes
}

# Prints the command lines of all processes; fails if the system does not show them.
command_lines() {
  if [ -r "$proc/self/cmdline" ]; then
    cat "$proc"/[0-9]*/cmdline 2>/dev/null | tr '\0' ' '
  else
    ps -A -ww -o args= 2>/dev/null
  fi
}

# Runs a command in the background, logs its output, and shows progress until it ends.
run_in_background() {
  show=$1
  shift
  "$@" </dev/null >>"$log" 2>&1 &
  child=$!
  begun=$(date +%s)
  ticks=0
  while kill -0 "$child" 2>/dev/null; do
    $show
    tick
    ticks=$((ticks + 1))
  done
  wait "$child"
  status=$?
  child=
  return $status
}

# Runs in the background, so exec makes Maven the child that an interrupt ends.
run_maven() {
  cd "$root" || exit
  sh -c 'echo $PPID' >"$home/maven.id"
  name_process "$(cat "$home/maven.id")" >"$home/maven"
  case "${MAVEN_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" in
    *-XX:+Use*GC*) ;; # a JVM refuses two collectors
    *) export MAVEN_OPTS="-XX:+UseParallelGC -XX:InitialRAMPercentage=6 ${MAVEN_OPTS:-}" ;;
  esac
  # Like the lab's own classes, those of Maven and the compiler are not verified.
  export MAVEN_OPTS="-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote ${MAVEN_OPTS:-}"
  # shellcheck disable=SC2086 # the words of LAB_MAVEN_OPTS are arguments
  exec mvn --batch-mode -Dstyle.color=never -Plaunch -Dquick -pl lab-shell/packaging/dist -am ${LAB_MAVEN_OPTS:-} package
}

explain_failure() {
  clear_progress
  [ "$1" -gt 128 ] || rm -f "$home/unfinished" # it ended by itself: what it compiled is whole
  say "lab: the build failed:"
  if grep -q '^\[ERROR\]' "$log"; then
    # without what Maven says about itself, and each line once
    sed -e '/^\[ERROR\]/!d' -e 's/^\[ERROR\] *//' -e 's/ *-> \[Help [0-9]*\]$//' -e '/^$/d' -e '/^\[Help/d' \
      -e '/full stack trace/d' -e '/full debug logging/d' -e '/For more information/d' -e '/you can resume/d' \
      -e '/ -rf :/d' "$log" | awk '!seen[$0]++' | cut -c 1-300 | head -n 12 >&2
  else
    tail -n 12 "$log" >&2
  fi
  if grep -q -e 'Could not transfer' -e 'Could not resolve' -e 'Unknown host' -e 'Cannot access' "$log"; then
    say "Check the connection to the network, then run lab again: the build continues where it stopped."
  elif grep -q 'No compiler is provided' "$log"; then
    say "This Java cannot compile: install a JDK, or set JAVA_HOME to one."
  else
    say "Fix these errors and run lab again. The whole log: $log"
  fi
  exit 2
}

# From the jar of lab-shell/packaging/dist: the libraries in the order in which Maven put them, ours from the new build.
write_classpath() {
  tool=$jdk/bin/jar
  [ -x "$tool" ] || tool=jar
  (cd "$new" && "$tool" xf sandstore-dist.jar META-INF/MANIFEST.MF) >>"$log" 2>&1 || return 1
  # A manifest breaks its lines at 72 bytes and starts what follows with a space.
  tr -d '\r' <"$new/META-INF/MANIFEST.MF" | awk -v own="$new/" '
    /^ / { line = line substr($0, 2); next }
    { keep() ; line = $0 }
    END { keep(); n = split(jars, jar, " "); path = own "sandstore-dist.jar"
          for (i = 1; i <= n; i++) {
            if (jar[i] ~ /^org\/sandstore\//) {
              name = jar[i]; sub(/.*\//, "", name); sub(/-[0-9].*/, ".jar", name); path = path ":" own name
            } else path = path ":" repository "/" jar[i]
          }
          print path }
    function keep() {
      if (line ~ /^Class-Path: /) jars = substr(line, 13)
      if (line ~ /^Local-Repository: /) repository = substr(line, 19)
    }' >"$new/classpath" && rm -r "$new/META-INF"
}

# Makes one jar of all: fifty would be opened at each start, by each process.
gather() {
  # shellcheck disable=SC2086 # the options are words
  "$java" $options -XX:TieredStopAtLevel=1 -cp "$(cat "$new/classpath")" sandstore.shell.warmup.OneJar "$new/lab.jar" >>"$log" 2>&1
}

# Lists the files that a build reads, each after its checksum and size. A time would not show that an
# older copy was moved back. An editor's backups beside the Java sources do not count.
list_sources() {
  find_sources ! -type d \( -name '*.java' -o ! -path '*/src/main/java/*' \) -exec cksum {} + | LC_ALL=C sort -k 3
}

without_checksums() { cut -d ' ' -f 3- "$@"; }

show_edit_progress() { progress "$why: compiling what you edited"; }

# Runs in the background, like run_maven.
run_incremental_build() {
  cd "$root" || exit
  # shellcheck disable=SC2086 # the options are words
  exec "$java" $options -XX:TieredStopAtLevel=1 -cp "$last/lab.jar" sandstore.shell.warmup.IncrementalBuild \
    "$last/lab.jar" "$new/lab.jar" "$new/edited"
}

# Fails unless only the code in some Java files differs from the last build.
build_without_maven() {
  [ -s "$last/sources" ] && [ "$(without_checksums "$new/sources")" = "$(without_checksums "$last/sources")" ] || return 1
  awk 'NR == FNR { built[$0]; next } !($0 in built)' "$last/sources" "$new/sources" | without_checksums >"$new/edited"
  ! grep -q -v '/src/main/java/' "$new/edited" && run_in_background show_edit_progress run_incremental_build
}

build_with_maven() {
  command -v mvn >/dev/null || fail "mvn not found. To build the lab, install Maven 3.10 or later."
  # A launcher that was killed outright may have left its Maven at work on the same files.
  while is_running "$(cat "$home/maven" 2>/dev/null)"; do
    progress "$why: waiting for the Maven of an earlier start"
    tick
  done
  if [ -e "$home/unfinished" ]; then # a compiler that was cut off may have left half a file
    rm -rf "$root"/*/target/launch "$root"/*/*/target/launch "$root"/*/*/*/target/launch
  fi
  : >"$home/unfinished"
  run_in_background show_build_progress run_maven || explain_failure $?
  # A folder without a pom.xml can still have the jar of a module that has moved.
  for pom in "$root"/*/pom.xml "$root"/*/*/pom.xml "$root"/*/*/*/pom.xml; do
    for part in "${pom%/*}"/target/launch/sandstore-*.jar; do
      [ ! -f "$part" ] || cp "$part" "$new/" || fail "cannot write to $new."
    done
  done
  write_classpath || fail "the class path could not be read. The whole log: $log"
  progress "$why: putting it together"
  gather || fail "the jars could not be put together. The whole log: $log"
  rm -f "$home/unfinished"
}

build() {
  previous=
  [ ! -r "$home/current" ] || read -r previous <"$home/current"
  if [ -n "$previous" ]; then why='rebuilding the lab'; else why='preparing the lab (once)'; fi
  name=$(date +%Y%m%d-%H%M%S)-$$
  new=$home/builds/$name
  last=$home/builds/$previous
  mkdir -p "$new"
  printf '%s\n' "$name" >"$home/current.new"
  list_sources >"$new/sources"
  if [ -f "$last/lab.jar" ] && [ -s "$last/sources" ] && cmp -s "$new/sources" "$last/sources"; then # only times have changed
    rm -r "$new"
    touch -r "$home/current.new" "$home/current"
    find_fresh_build
    return 0
  fi
  : >"$log"
  build_without_maven || build_with_maven
  mv "$home/current.new" "$home/current"
  find_fresh_build # sets jar; a source that was saved meanwhile goes into the next build
  # A lab that runs starts its nodes from its own build, and one that starts now uses the last one.
  running=$(command_lines) || return 0
  for old in "$home"/builds/*; do
    case "$running /builds/$name/ /builds/$previous/" in
      *"/builds/${old##*/}/"*) ;;
      *) rm -rf "$old" ;;
    esac
  done
}

# --- the archives of loaded classes ------------------------------------------------------------

# An archive holds classes as a JVM has them in memory after loading; starting from it saves half of
# the time. It fits one version of Java, and this jar at this path. It is made when a training run, in which
# the lab loads what a shell and what a node load, ends well. Nothing depends on it.
# The arguments are a command that runs Java, such as nice. Fails if an archive is missing afterwards.
train() {
  why=${why:-preparing the lab for Java $version (once)}
  rm -f "$archive" "$nodes" "$nodes.new"
  # shellcheck disable=SC2086 # the options are words
  if run_in_background show_training_progress "$@" "$java" $options -XX:AOTCacheOutput="$archive.new" -Dlab.root="$root" -Dlab.jar="$jar" \
    -Dlab.nodes.make="$nodes.new" -Xbootclasspath/a:"$jar" -cp /dev/no-such.jar "$main" --train &&
    [ -f "$archive.new" ]; then
    mv -f "$archive.new" "$archive"
    [ -f "$nodes.new" ] && mv -f "$nodes.new" "$nodes"
  else
    say "No archive of loaded classes: the training run failed." 2>>"$log"
    rm -f "$archive.new"
    return 1
  fi
}

# There is no further training run for this jar, however this one went.
note_attempt() { printf '%s\n' "$jar" >"$archive.tried"; }

make_archives_now() {
  take_lock
  archives_were_tried || train
  note_attempt
}

# Runs in a subshell that can outlive the lab. A busy machine can starve the first attempt, because
# of its low priority, and BusyBox may lack nice.
make_archives_later() {
  trap '' HUP INT
  trap interrupted TERM
  trap stop_building EXIT
  cd "$home" || exit
  take_lock
  ! archives_were_tried || exit
  # The first cluster of the lab starts first: wait 20 s, or until the lab has ended.
  ticks=0
  while [ "$ticks" -lt 100 ] && kill -0 $$; do
    tick
    ticks=$((ticks + 1))
  done
  : "${LAB_TRAINING_TICKS:=1500}"
  train nice -n 19 || train
  note_attempt
}

# A training run has four JVMs. In a container with less than 2 GB, they may not fit beside a cluster.
has_little_memory() {
  cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null |
    awk '/^[0-9]+$/ && $1 < 2e9 { small = 1 } END { exit !small }'
}

# The archives have a lock of their own, so that a training run never delays a build.
make_archives() {
  lock=$archive.lock
  if [ "$archiving" = now ] || has_little_memory; then
    make_archives_now
  elif ! is_running "$(cat "$lock" 2>/dev/null)"; then
    # A caller that reads the output of the lab must not wait for this process.
    (
      exec </dev/null >/dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
      (make_archives_later) &
    )
  fi
}

# --- all together ------------------------------------------------------------------------------

why=
mkdir -p "$home/builds" 2>/dev/null
if [ -w "$home/builds" ]; then
  trap interrupted INT TERM HUP
  trap stop_building EXIT
  take_lock
  find_fresh_build || build # another launcher may have built it meanwhile
  release_lock
  name_archives
  archives_are_settled || make_archives
  stop_building
  trap - INT TERM HUP EXIT
elif [ "$packaged" = no ]; then
  fail "cannot write to $home, where the lab is built."
fi
