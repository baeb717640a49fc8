# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# What `run check` does. It waits for conditions, and judges no duration.

: "${work:?}" "${as_alice:?}" "${launcher:?}" "${answer=}" "${leader=}" "${host=}"
workload='workload start registers --clients 3 --rate 10'

step() { printf '%4d s  %s\n' $SECONDS "$*" | tee -a "$work/transcript"; }

runs_nothing() { ! on "$1" pgrep -f 'node\.sh|StandaloneMain' >/dev/null; }

no_node_runs() { runs_nothing host1 && runs_nothing host2 && runs_nothing host3; }

# refused HOSTS TEXT: up on these hosts must fail with one line that has the text, and start nothing.
# All refusals share the home of the later cluster, which they must not spoil.
refused() {
  local status=0 said
  said=$("${as_alice[@]}" timeout 600 "$launcher" --home first -c "up raft --on $1" 2>&1 >/dev/null) || status=$?
  said=$(grep -v -E '^(preparing|[0-9]+ % of |  )' <<<"$said" || true) # progress, and the hint
  echo "        $said"
  [[ $status = 2 && $said = *"$2"* && $said != *$'\n'* ]] || fail "up on $1 ended with status $status, and not with: $2"
  no_node_runs || fail "up on $1 has left a node running"
}

refusals() {
  step 'refusals'
  boot host4 14 4000 no-java
  boot host5 15 5000 no-login
  refused host1,host2,hots3 'there is no host hots3'
  refused host1,host2,host3,host4 'host4 has no Java'
  refused host1,host2,host5 'cannot log in to host5'
  on host2 sh -c 'grep -v host3 /etc/hosts >/tmp/hosts && mount --bind /tmp/hosts /etc/hosts'
  refused host1,host2,host3 'host2 does not know the name host3'
  on host2 umount /etc/hosts
  on host3 "$(command -v sshd)" -f /dev/null -h /etc/ssh/host_key -p 7400 -o PidFile=/tmp/squatter
  await 'a program on the port' listens host3 7400
  refused host1,host2,host3 'cannot listen on port 7400'
  # shellcheck disable=SC2016 # the shell of the host expands it
  on host3 sh -c 'kill $(cat /tmp/squatter)'
  switch_off host4
  switch_off host5
}

first_start() {
  step 'up, put and kill leader'
  began=$EPOCHSECONDS
  open_lab first
  # At this pace a busy machine does not cause elections.
  must 'up raft --on host1,host2,host3 --pace slow'
  grep -q -x 'election-timeout-millis = 3000' first/hosts/sandstore.cluster || fail 'a refused up has set the pace'
  must 'sample 20MiB' 'put sample.bin /sample --timeout 120s' "$workload"
  await 'a leader to kill' try 'kill leader'
  leader=$(field '.nodes[0]')
  must 'put --text one /after-kill --timeout 120s'
  await_that "node('$leader').process == 'exited'"
  start_node "$leader"
}

pulled_cable() {
  step "a pulled cable at the leader"
  find_leader
  local pid
  pid=$(field ".nodes[] | select(.id == \"$leader\") | .pid")
  pull_cable "$host"
  await_that "node('$leader').process == 'unreachable' && leader != '' && leader != '$leader'"
  must 'put --text two /without-cable --timeout 120s'
  ! try "kill $leader" || fail 'a kill without a cable has succeeded'
  await_that "node('$leader').process == 'unreachable'"
  plug_cable "$host"
  await_health
  await_that "node('$leader').pid == $pid"
}

host_gone() {
  step "the leader's host is gone, and returns with another address and clock"
  find_leader
  switch_off "$host"
  await_that "node('$leader').process == 'unreachable' && leader != '' && leader != '$leader'"
  must 'put --text three /without-host --timeout 120s'
  boot "$host" 21 7
  await_that "node('$leader').process == 'exited'"
  start_node "$leader"
  must "get /sample from-$leader --from $leader"
  cmp sample.bin "from-$leader" || fail "$leader has returned other bytes"
}

# The clocks of the hosts differ by 1000 s or more, so an event with a time of its host is far outside.
event_times() {
  step 'times of events'
  local node
  for node in node1 node2 node3; do
    must "events --node $node --limit 200"
    jq -e -s --arg node $node --argjson from $((began - 60)) --argjson to $((EPOCHSECONDS + 60)) '
      map(select(.kind == "event")) | any(.node == $node) and all(.atMillis / 1000 | . > $from and . < $to)
    ' <<<"$answer" >/dev/null || fail "$node has no event, or one with a time outside this run"
  done
}

# Stops the workload. Its history must be linearizable, and it must have lost no write.
judge() {
  must 'workload stop registers'
  must_show 'workload status' '.workloads | all(.acknowledged > 0)'
  must_show check '.verdict == "linearizable"'
  echo "        $(field .operations) operations are linearizable"
  # I8 judges durations.
  try 'invariants judge' || true
  jq -e -s 'map(.invariants // empty) | last | all(.state == "holds" or .id == "I8")' <<<"$answer" >/dev/null ||
    fail "an invariant does not hold: $answer"
}

killed_lab() {
  step 'a lab is killed while it holds a partition and a dead node'
  open_lab second --run-programs --join first/hosts
  must "$workload"
  use first
  must 'kill node3' 'partition node1 | node2,node3'
  use second
  await_that "faults.size() > 0 && node('node3').process == 'exited'"
  local command
  for command in heal 'start node3' 'kill node1'; do
    if try "$command" || [[ $answer != *'holds the faults'* ]]; then fail "a second lab may $command: $answer"; fi
  done
  use first
  kill_lab
  use second
  await_that 'faults.size() == 0'
  await_health
  must 'put --text four /after-lease --timeout 120s'
  judge
  leave
  step 'it joins again'
  open_lab first --join first/hosts
  await_health
  must 'isolate node1' heal
}

# shellcheck disable=SC2016 # the lab expands $i
rolling_restart() {
  step 'a rolling restart'
  local node job
  await_health
  # The clients of a workload give up early. These jobs have the default timeout, and end at a failure.
  must "$workload" 'repeat --quiet 1000000 put --text $i /rolling-$i &' 'repeat --quiet 1000000 cat /after-kill &'
  for node in node1 node2 node3; do
    must "stop $node"
    start_node $node
  done
  must 'expect !job(1).done && !job(2).done'
  for job in 1 2; do
    try "cancel $job" || true
    try "wait job $job" || true
  done
  must 'cat /rolling-1'
  judge
}

leave_and_stop() {
  step 'leaving does not stop the cluster'
  must 'kill node2'
  leave
  open_lab second --run-programs --join first/hosts
  await_health
  must 'cat /after-kill' 'cat /without-cable' 'cat /without-host' 'cat /after-lease'
  leave
  step 'hosts.sh stop does, and up starts it again with its files'
  stop_cluster
  open_lab first
  must 'up raft --on host1,host2,host3' 'get /sample copy.bin'
  cmp sample.bin copy.bin || fail 'the file has changed'
  leave
  stop_cluster
}

# The recipe of cluster/docs/backup.md.
lost_folder() {
  step 'the folder of the deployment is lost, and a new one takes over the running nodes'
  local id deploy=(lab/lab-shell/lab deploy ssh first/hosts --on 'host1,host2,host3')
  open_lab first
  must 'up raft --on host1,host2,host3'
  leave
  id=$(sed -n 's/^cluster = //p' first/hosts/sandstore.cluster)
  rm -r first/hosts
  "${as_alice[@]}" "${deploy[@]}" >>"$work/transcript"
  "${as_alice[@]}" sed -i "s/^cluster = .*/cluster = $id/" first/hosts/sandstore.cluster
  "${as_alice[@]}" "${deploy[@]}" >>"$work/transcript"
  stop_cluster
  "${as_alice[@]}" timeout 600 sh first/hosts/hosts.sh start >>"$work/transcript" || fail 'hosts.sh start has failed'
  open_lab first --join first/hosts
  await_health
  must 'get /sample rescued.bin'
  cmp sample.bin rescued.bin || fail 'the file has changed'
  leave
  stop_cluster
}

stop_cluster() {
  "${as_alice[@]}" timeout 600 sh first/hosts/hosts.sh stop >>"$work/transcript" || fail 'hosts.sh stop has failed'
  await 'the end of all nodes' no_node_runs
}

scenario() {
  refusals
  first_start
  pulled_cable
  host_gone
  event_times
  judge
  killed_lab
  rolling_restart
  leave_and_stop
  lost_folder
  step 'all has passed'
}
