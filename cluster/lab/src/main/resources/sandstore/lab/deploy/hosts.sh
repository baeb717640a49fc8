#!/bin/sh
# Starts or stops the nodes of this cluster over ssh. lab deploy writes this file again each time.
#
#   hosts.sh start   checks all hosts, copies the lab and the keys, and starts the nodes that do not run
#   hosts.sh stop    ends all nodes; their data stays
#
# A node that runs gets the new files, and uses them after its next restart.

set -u
cd "$(dirname "$0")" || exit 2

nodes='@NODES@'       # NODE=HOST for each
remote='@REMOTE@'     # below the home folder on each host
platform='@PLATFORM@' # ssh or systemd

refuse() { printf 'lab: %s\n' "$*" >&2; exit 2; }

# Runs a shell line on the host. Sets said to its last line of output.
on_host() {
  said=$(ssh -o BatchMode=yes -o ConnectTimeout=5 "$host" "$1" 2>&1)
  result=$?
  said=$(printf '%s\n' "$said" | tr -d '\r' | tail -n 1)
  said=${said#lab: }
  return $result
}

each_node() {
  for entry in $nodes; do
    node=${entry%%=*}
    host=${entry#*=}
    lab_node="$remote/lab/lab-shell/lab node $remote/$node"
    unit=sandstore-${remote##*/}-$node.service
    $1
  done
}

check_host() {
  echo "checking $host"
  # shellcheck disable=SC2016 # the host expands it
  on_host '"${JAVA_HOME:+$JAVA_HOME/bin/}java" -version 2>&1 | grep " version "; exit 0' </dev/null ||
    refuse "ssh cannot log in to $host without a password: $said; nothing was started"
  version=${said#* version \"}
  major=${version%%[!0-9]*}
  [ "${major:-0}" -ge 17 ] || refuse "$host has no Java 17 or later in the PATH of ssh; nothing was started"
  [ $platform = ssh ] || on_host 'systemctl --user show-environment' </dev/null ||
    refuse "$host has no systemd for this user: $said; nothing was started"
}

# Each file is renamed into place, so a node that runs keeps the ones that it has opened.
copy() {
  echo "copying to $host"
  files="sandstore.cluster keys/authority.pem keys/token keys/$node.pem keys/$node.key"
  files="$files lab/lab-shell/lab lab/lab-shell/node.sh"
  [ $platform = ssh ] || files="$files $unit"
  on_host "cksum <$remote/lab/lab.jar" </dev/null
  [ "$said" = "$(cksum <lab/lab.jar)" ] || files="$files lab/lab.jar"
  # shellcheck disable=SC2086 # the names are words
  tar cf copy.tar $files || refuse "a file of $PWD is missing; lab deploy writes it again"
  on_host "umask 077 && mkdir -p $remote && cd $remote && mkdir -p incoming keys lab/lab-shell &&
    tar xf - -C incoming && for file in $files; do mv -f incoming/\$file \$file || exit; done" <copy.tar ||
    refuse "cannot copy to $host: $said; nothing was started"
}

check_node() {
  echo "checking $node"
  on_host "$lab_node check" </dev/null || refuse "$node cannot start on $host: $said; nothing was started"
}

start_node() {
  on_host "$lab_node status" </dev/null
  case $said in state=running* | state=paused*) return ;; esac
  echo "starting $node"
  started="$started $node=$host"
  if [ $platform = ssh ]; then
    on_host "$lab_node start"
  else
    on_host "systemctl --user enable \"\$HOME/$remote/$unit\" && systemctl --user daemon-reload &&
      systemctl --user start $unit"
  fi </dev/null && return
  problem="$node did not start on $host: $said"
  nodes=$started
  each_node stop_node >/dev/null
  refuse "$problem; the nodes that were just started are stopped again"
}

stop_node() {
  echo "stopping $node"
  if [ $platform = ssh ]; then on_host "$lab_node quit"; else on_host "systemctl --user disable --now $unit"; fi </dev/null ||
    silent="$silent $host"
}

started=
silent=
umask 077
trap 'rm -f copy.tar' EXIT
trap 'exit 130' INT TERM
case ${1:-} in
  start)
    each_node check_host
    each_node copy
    each_node check_node
    each_node start_node
    ;;
  stop)
    each_node stop_node
    [ -z "$silent" ] || refuse "nodes may still run on$silent: $said"
    ;;
  *) refuse "say hosts.sh start, or hosts.sh stop" ;;
esac
