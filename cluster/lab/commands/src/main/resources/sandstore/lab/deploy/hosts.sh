#!/bin/sh
# Starts or stops the nodes of this cluster over ssh. lab deploy writes this file again each time.
#
#   hosts.sh start   checks all hosts, copies the lab and the keys, and starts the nodes that do not run
#   hosts.sh stop    ends all nodes; their data stays
#
# A node that runs gets the new files, and uses them after its next restart.
#
# The first start is all or nothing, because init needs every node. A later one leaves out the nodes
# that cannot start, if the others can be a majority.
#
# Exit status: 1 if some nodes were left out; 2 if none was started; 3 if some may still run.

set -u
cd "$(dirname "$0")" || exit 2

nodes='@NODES@'       # NODE=HOST for each
remote='@REMOTE@'     # below the home folder on each host
platform='@PLATFORM@' # ssh or systemd

report() { printf 'lab: %s\n' "$*" >&2; }
refuse() { report "$*"; exit 2; }

# Runs a line on the host, in sh whatever the user's shell is. Sets said to its last line of output.
# The line has no single quote. A link that fails ends the call after 30 seconds.
on_host() {
  said=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=10 "$host" "sh -c '$1'" 2>&1 3>&-)
  result=$?
  said=$(printf '%s\n' "$said" | tr -d '\r' | tail -n 1)
  said=${said#lab: }
  said=${said%.}
  return $result
}

choose() {
  node=${1%%=*}
  host=${1#*=}
  lab_node="$remote/lab/lab-shell/lab node $remote/$node"
  unit=sandstore-${remote##*/}-$node.service
}

# Runs a step for all nodes at once, and waits for all. A step that fails prints why, and problem is
# set to the first such reason.
at_once() {
  for entry in $nodes; do
    choose "$entry"
    $1 3>&1 >"$scratch/$node" </dev/null &
    steps="$steps $!"
  done
  wait
  steps=
  problem=$(for entry in $nodes; do cat "$scratch/${entry%%=*}"; done | head -n 1)
  [ -z "$problem" ]
}

announce() { echo "$*" >&3; }
give_up() { printf '%s\n' "$*" && exit 1; }

check_host() {
  announce "checking $host"
  # shellcheck disable=SC2016 # the host expands it
  on_host '"${JAVA_HOME:+$JAVA_HOME/bin/}java" -version 2>&1 | grep " version "; exit 0' || case $said in
    'Host key verification failed') give_up "ssh does not know the key of $host, or it has changed; try ssh $host" ;;
    *'Permission denied'*) give_up "ssh cannot log in to $host without a password; ssh-copy-id $host allows that" ;;
    *) give_up "ssh cannot reach $host: ${said#ssh: }" ;;
  esac
  version=${said#* version \"}
  major=${version%%[!0-9]*}
  [ "${major:-0}" -ge 25 ] || give_up "$host has no Java 25 or later in the PATH of ssh"
  [ $platform = ssh ] || on_host 'systemctl --user show-environment' ||
    give_up "$host has no systemd for this user: $said"
}

# The nodes call each other by these names, so each host must know them too.
check_names() {
  names=
  for other in $nodes; do
    other=${other#*=}
    case ${other#*@} in
      "${host#*@}") ;;
      localhost | 127.*) give_up "$host cannot reach this machine as ${other#*@}; use its name in the network" ;;
      *[!0-9.]*) names="$names ${other#*@}" ;;
    esac
  done
  # Status 2 of getent means not found. Some systems have no getent.
  on_host "for name in $names; do getent hosts \$name; [ \$? != 2 ] || { echo \$name; exit 3; }; done"
  [ $? != 3 ] || give_up "$host does not know the name $said; use names or addresses that all hosts know"
}

# Each file is renamed into place, so a node that runs keeps the ones that it has opened. Each node
# has its own folder for that, because hosts may share their homes.
copy() {
  announce "copying to $host"
  files="sandstore.cluster keys/authority.pem keys/token keys/$node.pem keys/$node.key"
  files="$files lab/lab-shell/lab lab/lab-shell/node.sh"
  [ $platform = ssh ] || files="$files $unit"
  on_host "cksum <$remote/lab/lab.jar"
  [ "$said" = "$checksum" ] || files="$files lab/lab.jar"
  for file in $files; do
    [ -r "$file" ] || give_up "$PWD/$file is missing; lab deploy writes it again"
  done
  incoming=incoming-$node
  line="umask 077 && mkdir -p $remote && cd $remote && mkdir -p $incoming keys lab/lab-shell || exit"
  line="$line; trap \"rm -rf $incoming\" EXIT; tar xmf - -C $incoming || exit"
  line="$line; for file in $files; do mv -f $incoming/\$file \$file || exit; done"
  # shellcheck disable=SC2086 # the names are words
  tar cf - $files 2>/dev/null | { on_host "$line" || give_up "cannot copy to $host: $said"; }
}

check_node() {
  announce "checking $node"
  on_host "$lab_node check" || give_up "$node cannot start on $host: $said"
}

start_node() {
  on_host "$lab_node status"
  case $said in state=running* | state=paused*) return ;; esac
  announce "starting $node"
  echo "$node=$host" >>"$scratch/started"
  if [ $platform = ssh ]; then
    on_host "$lab_node start"
  else
    on_host "systemctl --user enable \"\$HOME/$remote/$unit\" && systemctl --user daemon-reload && systemctl --user start $unit"
  fi || give_up "$node did not start on $host: $said"
}

stop_node() {
  announce "stopping $node"
  if [ $platform = ssh ]; then
    on_host "[ ! -d $remote/$node ] || $lab_node quit"
  else
    # After one disable, systemd no longer knows a linked unit. Status 5 of stop means not loaded.
    on_host "systemctl --user disable --now $unit || systemctl --user stop $unit || [ \$? = 5 ]"
  fi && return
  echo "$host" >>"$scratch/silent"
  give_up "${said#ssh: }"
}

stop_all() {
  at_once stop_node && return
  report "$1nodes may still run on $(sort -u "$scratch/silent" | paste -s -d , -): $problem"
  exit 3
}

count() { echo $#; }

# Takes the nodes whose last step has failed out of nodes, and notes why.
leave_out_failed() {
  rest=
  for entry in $nodes; do
    choose "$entry"
    if [ -s "$scratch/$node" ]; then
      echo "lab: $node was not started: $(head -n 1 "$scratch/$node")" >>"$scratch/missing"
    else
      rest="$rest $entry"
    fi
  done
  nodes=$rest
}

# At most five nodes vote, so three can always be a majority.
# shellcheck disable=SC2086 # the entries are words
start_again() {
  needed=$(($(count $nodes) / 2 + 1))
  [ $needed -le 3 ] || needed=3
  for step in $checks; do
    at_once "$step" || leave_out_failed
    if [ "$(count $nodes)" -lt $needed ]; then
      cat "$scratch/missing" >&2
      refuse "$problem; the other nodes are no majority, so nothing was started"
    fi
  done
  at_once start_node || leave_out_failed
  [ -e "$scratch/missing" ] || return 0
  cat "$scratch/missing" >&2
  exit 1
}

start_first() {
  for step in $checks; do
    at_once "$step" || refuse "$problem; nothing was started"
  done
  [ -e started ] || : >"$scratch/first"
  touch started # from now on, the nodes keep their hosts, and up keeps the settings
  at_once start_node && return
  reason=$problem
  all=$nodes
  nodes=$(cat "$scratch/started")
  stop_all "$reason; " >/dev/null
  # shellcheck disable=SC2086 # the entries are words
  if [ -e "$scratch/first" ] && [ "$(count $nodes)" = "$(count $all)" ]; then rm -f started; fi
  refuse "$reason; the nodes that were just started are stopped again"
}

start_all() {
  checksum=$(cksum 2>/dev/null <lab/lab.jar) || refuse "$PWD/lab/lab.jar is missing; lab deploy writes it again"
  checks='check_host check_names copy check_node'
  # A lab writes the file founded-ID, and up keeps the file unfounded until its init has succeeded.
  if [ -e "founded-${remote##*/}" ] || { [ -e started ] && [ ! -e unfounded ]; }; then
    start_again
  else
    start_first
  fi
}

scratch=$(mktemp -d) || refuse "cannot write a temporary folder"
trap 'rm -rf "$scratch"' EXIT
steps=
trap 'kill $steps 2>/dev/null; exit 130' INT TERM # Ctrl-C does not reach them
case ${1:-} in
  start) start_all ;;
  stop) stop_all '' ;;
  *) refuse "say hosts.sh start, or hosts.sh stop" ;;
esac
