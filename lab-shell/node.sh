#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# `lab node FOLDER [VERB]`: one node without a lab. The launcher passes itself as the first argument.
#
# Without a verb, this is a loop around the node's JVM. While the file `held` exists, it starts no
# JVM, so that a killed node stays dead and its platform sees nothing. Any other exit ends the loop,
# and the platform restarts it. A JVM could not be that loop: as process 1 it ignores SIGKILL.
#
# FOLDER/data is the node's data. FOLDER/run has these files:
#   java, java.args, options  how to start the JVM; `lab node-task prepare` writes them
#   folder                    the real path at which these files were written
#   loop, pid                 the process ids of this loop and of the JVM
#   exit, errors              the id and status of the last JVM, and its standard error
#   held, paused, lease       a fault, and the second at which it ends unless a lab renews it
#   orders                    the faults of links and disk with which the JVM starts
#   ready                     the JVM keeps it while the node has caught up
#   reserve                   is deleted when the JVM ends, so that a full disk has room for the reason
#   certificate               of a removed node that waits: its path, and then its text
#   managed                   a platform starts the loop
#
# A copy of a folder has the same files. So a process id counts only if that process runs in this
# folder, and the options count only at the path at which they were written.
#
# Exit status: 2 if nothing was done, with the reason on stderr; of the loop, that of the JVM.

set -u
unset CDPATH

lab=$1
shift
main=sandstore.node.standalone.StandaloneMain

proc=/proc${LAB_PORTABLE:+/none} # LAB_PORTABLE forces the fallbacks for macOS

refuse() { printf 'lab: %s\n' "$*" >&2; exit 2; }
tick() { sleep 0.05 2>/dev/null || sleep 1; }

# Succeeds, and sets id, if the process in a file of run/ has this text in its command line. The id
# alone could belong to another process by now.
runs() {
  id=$(cat "$run/$1" 2>/dev/null) || return 1
  if [ -d "$proc/self" ]; then
    line=$({ tr '\0' ' ' <"$proc/$id/cmdline"; } 2>/dev/null)
  else
    line="$(ps -ww -o args= -p "$id" 2>/dev/null) "
  fi
  case $line in *"$2"*) ;; *) return 1 ;; esac
}

# Succeeds if the files of run/ were copied or moved here. An older version did not record the path.
from_elsewhere() { [ -s "$run/folder" ] && [ "$(cat "$run/folder")" != "$folder" ]; }

# Succeeds if the loop with this id belongs to this folder. A loop keeps its folder open as file 9.
# That of an older version does not, and has the folder as its fourth word.
loop_is_here() {
  [ -d "$proc/self" ] || { ! from_elsewhere; return; }
  [ "$folder" = "$(
    exec 2>/dev/null
    cd -P "$proc/$id/fd/9" || {
      cd "$proc/$id/cwd" || cd / || exit
      cd -P -- "$(tr '\0' '\n' <"$proc/$id/cmdline" | sed -n 4p)" || exit
    }
    pwd
  )" ]
}

jvm_runs() { runs pid "$main $folder /"; } # the absolute path of the cluster file follows
loop_runs() { runs loop "/node.sh " && [ "$id" != $$ ] && loop_is_here; } # after a reboot, this shell may have that id

require_in_place() { ! from_elsewhere || ! loop_runs || refuse "$folder was moved while its node ran; quit it first"; }

# Prints one line about the JVM. With the argument `events`, the event log of an exited one follows.
status() {
  if from_elsewhere && ! jvm_runs; then
    echo 'state=exited pid=0 status=0 held=no '
    return
  fi
  if [ -e "$run/held" ]; then held=yes; else held=no; fi
  if jvm_runs; then
    if [ -e "$run/paused" ]; then state=paused; else state=running; fi
    printf 'state=%s pid=%s status=0 held=%s\n' $state "$id" $held
    return
  fi
  { read -r id code <"$run/exit"; } 2>/dev/null || { id=0 && code=0; }
  message=
  [ "$code" -gt 128 ] || message=$(tail -n 1 "$run/errors" 2>/dev/null)
  printf 'state=exited pid=%s status=%s held=%s %s\n' "$id" "$code" $held "$message"
  [ "${1:-}" != events ] || [ ! -f "$folder/data/events.log" ] || gzip -1 <"$folder/data/events.log" || true
}

# Lets the faults end in so many seconds. Without a number they stay.
set_lease() {
  case ${1:-} in
    '') rm -f "$run/lease" ;;
    *[!0-9]* | 0* | ???????*) refuse "$1 is not a number of seconds" ;;
    *) echo $(($(date +%s) + $1)) >"$run/lease.next" && mv "$run/lease.next" "$run/lease" ;;
  esac
}

release() {
  [ ! -e "$run/paused" ] || ! jvm_runs || kill -CONT "$id"
  rm -f "$run/lease" "$run/paused" "$run/held"
}

release_when_lease_ends() {
  while sleep 1 && kill -0 $$ 2>/dev/null; do
    if { read -r end <"$run/lease"; } 2>/dev/null && [ "$(date +%s)" -gt "$end" ]; then release; fi
  done
}

# Waits until the JVM has ended and the loop has recorded that. Sends SIGKILL after five seconds.
await_exit() {
  until=$(($(date +%s) + 5))
  while jvm_runs || { [ -e "$run/pid" ] && loop_runs; }; do
    [ "$(date +%s)" -le $until ] || ! jvm_runs || kill -KILL "$id"
    tick
  done
}

# Holds the node, and ends its JVM with a signal.
end_jvm() {
  [ -d "$run" ] || refuse "no node has run in $folder"
  require_in_place
  set_lease "${2:-}"
  : >"$run/held" || refuse "cannot write to $run"
  if jvm_runs; then kill "-$1" "$id" && kill -CONT "$id" 2>/dev/null; fi
  await_exit
  status "${3:-}"
}

require_exited() {
  require_in_place
  ! jvm_runs || refuse "the node is running; kill it first"
}

stop_loop() {
  stopping=yes
  [ -z "$child" ] || { kill -TERM "$child" && kill -CONT "$child"; } 2>/dev/null
}

# A platform would restart a removed node for ever, so the node waits instead of exiting. A
# deployment that adds the node again gives it a new certificate.
await_new_certificate() {
  read -r certificate <"$run/certificate"
  while [ ! -r "$certificate" ] || [ "$(cat "$certificate")" = "$(tail -n +2 "$run/certificate")" ]; do
    [ $stopping = no ] || exit 0
    sleep 1
  done
}

run_loop() {
  child=
  stopping=no
  trap stop_loop TERM INT HUP
  ! loop_runs || refuse "a node runs in $folder already, in process $id"
  until "$lab" node-task prepare "$folder" "$@" </dev/null; do
    code=$?
    [ $code = 4 ] || exit $code
    await_new_certificate
  done
  enter_folder
  exec 9<"$folder"
  ! from_elsewhere || rm -f "$run/orders" "$run/errors"
  printf '%s\n' "$folder" >"$run/folder"
  echo $$ >"$run/loop"
  rm -f "$run/held" "$run/paused" "$run/lease" "$run/pid" "$run/exit" "$run/ready"
  read -r java <"$run/java"
  { read -r cluster && read -r name; } <"$run/options"
  export MALLOC_ARENA_MAX="${MALLOC_ARENA_MAX:-2}" LC_MESSAGES=C # the node knows English errors
  release_when_lease_ends </dev/null >/dev/null 2>&1 &
  timer=$!
  again=yes
  code=0
  while [ $again = yes ] && [ $stopping = no ]; do
    if [ -e "$run/held" ]; then
      sleep 0.2 2>/dev/null || sleep 1
      continue
    fi
    "$java" "@$run/java.args" $main "$folder" "$cluster" "$name" </dev/null 2>"$run/errors" 9<&- &
    child=$!
    echo $child >"$run/pid"
    { head -c 131072 /dev/urandom >"$run/reserve"; } 2>/dev/null
    [ $stopping = no ] || stop_loop
    # A signal to this shell ends a wait, too. The shell would announce a killed child.
    while { wait $child; } 2>/dev/null; code=$?; kill -0 $child 2>/dev/null; do :; done
    [ -e "$run/held" ] || again=no
    rm -f "$run/reserve"
    echo "$child $code" >"$run/exit"
    child=
    rm -f "$run/paused" "$run/ready" "$run/pid"
  done
  kill $timer 2>/dev/null
  rm -f "$run/loop"
  [ $stopping = no ] || exit 0
  sed 's/^/lab: /' "$run/errors" >&2
  exit "$code"
}

# Succeeds if run/options is of this folder. If an older version wrote it, only the name can show that.
has_own_options() {
  ! from_elsewhere && { read -r cluster && read -r name; } 2>/dev/null <"$run/options" || return
  [ -s "$run/folder" ] || [ ! -f "${folder%/*}/sandstore.cluster" ] ||
    case ${folder##*/} in node[1-9] | node1[0-5]) false ;; esac
}

# Starts the loop in the background, with the options of its last start.
launch_loop() {
  [ ! -e "$run/managed" ] || refuse "the node's platform has stopped it, and must start it"
  if has_own_options; then set -- --cluster "$cluster" --name "$name"; fi
  output=$(mktemp) || refuse "cannot write a temporary file"
  if [ -z "${LAB_PORTABLE:-}" ] && command -v setsid >/dev/null; then detach='setsid'; else detach='nohup'; fi
  $detach sh "$0" "$lab" "$folder" "$@" </dev/null >/dev/null 2>"$output" &
  launched=$!
  until { enter_folder && jvm_runs; } || ! kill -0 $launched 2>/dev/null; do tick; done
  problem=$(tail -n 1 "$output")
  rm -f "$output"
  jvm_runs || refuse "${problem#lab: }"
}

start() {
  ! jvm_runs || refuse "the node is running already"
  require_in_place
  [ "${1:-}" != - ] || [ ! -d "$run" ] || cat >"$run/orders"
  if loop_runs; then
    release
    while ! jvm_runs && loop_runs; do tick; done
  else
    launch_loop
  fi
  status
}

# Sets folder to its real path, by which the verbs know the JVM.
enter_folder() {
  [ ! -d "$folder" ] || folder=$(cd -P -- "$folder" && pwd)
  run=$folder/run
}

case ${1:--} in -*) exec "$lab" node-task prepare "$@" ;; esac # prints the help, or what is missing
folder=$1
shift
enter_folder
verb=${1:--}
case $verb in -*) run_loop "$@" ;; esac
shift

# A lab starts this command ahead, so that a kill waits for no login. It first tests the connection.
if [ "$verb" = next ]; then
  read -r _ && echo 'which verb?' && read -r verb first second || exit 0
  set -- "$first" "$second"
  enter_folder
fi

case $verb in
  status) status "${1:-}" ;;
  ready) jvm_runs && [ -e "$run/ready" ] && [ ! -e "$run/paused" ] ;;
  start) start "${1:-}" ;;
  kill) end_jvm KILL "$@" ;;
  stop) end_jvm TERM "$@" ;;
  pause)
    jvm_runs || refuse "the node is not running"
    set_lease "${1:-}"
    : >"$run/paused" && kill -STOP "$id" && status
    ;;
  resume | release) release && status ;;
  renew)
    [ ! -e "$run/lease" ] || set_lease "${1:-}"
    status
    ;;
  quit)
    if loop_runs; then kill -TERM "$id"; fi
    if jvm_runs; then kill -TERM "$id" && kill -CONT "$id"; fi 2>/dev/null
    await_exit
    while loop_runs; do tick; done
    ;;
  keep-chunks)
    require_exited
    [ ! -d "$folder/data/chunks" ] || {
      [ ! -e "$folder/data.chunks" ] || refuse "$folder/data.chunks exists already; start the node first"
      mv "$folder/data/chunks" "$folder/data.chunks" && sync
    }
    ;;
  wipe)
    require_exited
    rm -rf "$folder/wiped"
    [ ! -d "$folder/data" ] || { mv "$folder/data" "$folder/wiped" && rm -rf "$folder/wiped"; }
    ;;
  retire)
    [ ! -e "$folder/data/member" ] || { echo 'removed from the cluster' >"$folder/data/retired" && sync; }
    release
    ;;
  log)
    case ${1:-20} in *[!0-9]*) refuse "$1 is not a number of lines" ;; esac
    cat "$folder"/data/logs/node*.log 2>/dev/null | tail -n "${1:-20}"
    ;;
  check) jvm_runs || exec "$lab" node-task check "$folder" "$@" ;;
  powerloss) require_exited && exec "$lab" node-task powerloss "$folder" ;;
  corrupt) exec "$lab" node-task corrupt "$folder" ;;
  *) refuse "a node has no verb $verb; lab node --help lists them" ;;
esac
