# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# What `run figures` does. Both clusters run all the time, and take turns. Round 0 only warms them up.
# A failover ends with the next acknowledged write. It is measured from the typed command, which on
# hosts includes a login, and from a SIGKILL that this script sends.

: "${work:?}" "${answer=}" "${leader=}" "${host=}" "${lab=}"
declare -A samples

# Runs a command, and adds its microseconds to the samples of a figure.
timed() {
  local from=${EPOCHREALTIME//[!0-9]/}
  "${@:2}"
  [ "$round" = 0 ] || samples[$lab $1]+=" $((${EPOCHREALTIME//[!0-9]/} - from))"
}

signal_and_write() {
  if [ "$lab" = hosts ]; then on "$host" kill -KILL "$1"; else kill -KILL "$1"; fi
  must "mkdir /signal-$round --timeout 60s"
}

# The pause lets the new process calm down, and the next kill fall anywhere between two heartbeats.
restart_leader() {
  await_that "node('$leader').process == 'exited'"
  start_node "$leader"
  sleep "2.$((RANDOM % 10))"
}

failovers() {
  find_leader
  timed command must 'kill leader' "mkdir /command-$round --timeout 60s"
  restart_leader
  find_leader
  timed signal signal_and_write "$(field ".nodes[] | select(.id == \"$leader\") | .pid")"
  restart_leader
}

large_put() { timed put must "put sample.bin /large-$round"; }

take_turns() {
  local side
  for ((round = 0; round <= $2; round++)); do
    echo "$1: round $round of $2" >&2
    for side in local hosts; do
      use $side
      $1
    done
  done
}

row() {
  jq -n -r --arg name "$2" --arg local "${samples[local $1]}" --arg hosts "${samples[hosts $1]}" '
    def sorted: [splits(" ") | select(. != "") | tonumber / 1e6] | sort;
    def median: sorted | (.[(length - 1) / 2 | floor] + .[length / 2 | floor]) / 2;
    def short: . * 100 | round / 100;
    def cell: "\(median | short) (\(sorted | first | short) to \(sorted | last | short))";
    "| \($name) | \($hosts | cell) | \($local | cell) | \(($hosts | median) / ($local | median) | short) |"'
}

figures() {
  open_lab local
  must 'sample 128MiB' 'certs keys' 'up raft --tls keys'
  open_lab hosts
  must 'up raft --on host1,host2,host3'
  take_turns large_put "$1"
  take_turns failovers "$1"
  echo "| seconds, median of $1 | three hosts | local, TLS | ratio |"
  echo '|---|---|---|---|'
  row put 'put of 128 MiB'
  row signal 'SIGKILL of the leader -> next write'
  row command 'kill leader -> next write'
  echo "$(nproc) processors, load $(cut -d ' ' -f 1-3 /proc/loadavg)"
}
