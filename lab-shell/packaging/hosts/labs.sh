# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# Types commands into labs that run in the background. The script `run` sources this file.

: "${work:?}" "${as_alice:?}"
launcher=/home/alice/lab/lab-shell/lab
declare -A keyboard screen lab_process

# open_lab NAME [OPTION..]: starts a lab with the home NAME. The next commands go to it.
open_lab() {
  local in out pipe=$work/$1.$RANDOM
  lab=$1
  mkfifo "$pipe.in" "$pipe.out"
  (
    for in in "${keyboard[@]}"; do exec {in}>&-; done # or another lab would never see its input end
    exec "${as_alice[@]}" $launcher --home "$lab" --json --keep-going "${@:2}" <"$pipe.in" >"$pipe.out" 2>&1
  ) &
  disown
  lab_process[$lab]=$!
  exec {in}>"$pipe.in" {out}<"$pipe.out"
  keyboard[$lab]=$in
  screen[$lab]=$out
  rm "$pipe.in" "$pipe.out"
}

use() { lab=$1; }

# Ends the lab's input, and waits for its end.
leave() {
  local in=${keyboard[$lab]}
  exec {in}>&-
  unset "keyboard[$lab]"
  timeout 180 cat <&"${screen[$lab]}" >>"$work/transcript" || fail "the lab $lab does not end"
}

kill_lab() {
  kill -KILL "${lab_process[$lab]}"
  leave
}

# Types one command, and sets answer to its JSON lines. The answer to pwd marks their end.
try() {
  local line
  answer=
  printf '%(%T)T %s> %s\n' -1 "$lab" "$1" >>"$work/transcript"
  printf '%s\npwd\n' "$1" >&"${keyboard[$lab]}"
  while read -r -t 600 line <&"${screen[$lab]}" || fail "the lab $lab did not answer to $1: $answer"; do
    case $line in
      '{"v":1,"kind":"pwd"'*) break ;;
      '{"v":1,"kind":"progress"'*) ;;
      *) answer+=$line$'\n' ;;
    esac
  done
  printf %s "$answer" >>"$work/transcript"
  [[ $answer != *'"kind":"failure"'* ]]
}

# Types commands that must succeed.
must() {
  local command
  for command; do try "$command" || fail "$command failed: $answer"; done
}

# Applies a filter of jq to the last line of the answer.
field() { jq -r -s "last | $1" <<<"$answer"; }

# Succeeds if a filter of jq is true for the answer to a command.
shows() { try "$1" && [ "$(field "$2")" = true ]; }

must_show() { shows "$@" || fail "$1 does not show $2: $answer"; }

await_that() { must "wait $1 within 180s"; }

# Waits until three nodes run and follow one leader, and have all that it had committed.
await_health() {
  await_that "leader != '' && nodes.filter(n, n.process == 'running' && n.leader == leader).size() == 3"
  must status
  await_that "nodes.all(n, n.appliedIndex >= $(field '[.nodes[].commitIndex] | max'))"
}

start_node() {
  must "start $1"
  await_health
}

# Sets leader, and its host.
find_leader() {
  await_that "leader != ''"
  must status
  leader=$(field .leader)
  # shellcheck disable=SC2034 # for the caller
  host=${leader/node/host}
}
