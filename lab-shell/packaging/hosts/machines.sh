# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# Hosts for a test, on one Linux machine. The script `run` sources this file.
#
# Everything runs in one outer set of namespaces. It has its own /etc, /run, /home and /tmp, a bridge,
# and no default route. The lab runs there. Each host has its own network, processes, mounts, monotonic
# clock and home, and its process 1 is an sshd. The user on all of them is alice, with a new key.
# When the script ends, the kernel ends all processes and removes all mounts and links.

work=/run/work   # the scratch folder, as the outer namespaces see it
net=192.0.2      # reserved for examples
alice=4242       # her user and group
tools=/run/tools # the usual programs, without Java
declare -A first_process

fail() {
  echo "hosts: $*" >&2
  exit 1
}

# Waits until a command succeeds. The first argument says for what.
await() {
  local what=$1 end=$((SECONDS + 180))
  shift
  until "$@"; do
    [ $SECONDS -lt $end ] || fail "waited in vain for $what"
    sleep 0.5
  done
}

require_programs() {
  local program
  PATH=$PATH:/usr/sbin:/sbin
  for program in unshare:util-linux nsenter:util-linux setpriv:util-linux ip:iproute2 ss:iproute2 jq:jq pgrep:procps \
    ssh:openssh-client ssh-keygen:openssh-client sshd:openssh-server "$@"; do
    command -v "${program%:*}" >/dev/null || fail "${program%:*} is missing; install ${program#*:}"
  done
  [ -x "${JAVA_HOME:-}/bin/java" ] || command -v java >/dev/null || fail 'java is missing; install Java 25 or later'
  [ "$(id -u)" = 0 ] || fail 'only root can make hosts; use sudo'
  program=$(unshare --net --mount --pid --uts --ipc --time --fork true 2>&1) ||
    fail "this system refuses namespaces: $program"
}

# Runs a command as process 1 of the outer namespaces.
confined() { unshare --net --mount --pid --uts --ipc --mount-proc --kill-child "$@"; }

# Sets up the outer namespaces. The argument is the scratch folder.
furnish() {
  local java
  [ $$ = 1 ] || fail 'this is not the first process of new namespaces'
  java=$(readlink -f "$(command -v "${JAVA_HOME:+$JAVA_HOME/bin/}java")")
  mount -t tmpfs -o mode=755 run /run
  mkdir -p $work $tools /run/{jdk,sshd,etc/upper,etc/work}
  mount --bind "$1" $work
  mount --bind -o ro "${java%/bin/java}" /run/jdk
  find /usr/bin -maxdepth 1 ! -xtype d ! -name java -exec ln -s -t $tools {} +
  mount -t overlay -o lowerdir=/etc,upperdir=/run/etc/upper,workdir=/run/etc/work etc /etc
  write_etc
  mount --bind $work/lab /home
  mount -t tmpfs tmp /tmp
  make_keys
  chown -R $alice:$alice /home
  cd /home/alice || exit
  ip link set lo up
  ip link add switch type bridge
  ip address add $net.1/24 dev switch
  ip link set switch up
}

write_etc() {
  rm -f /etc/{hosts,resolv.conf,nsswitch.conf,passwd,group,shadow}
  printf '%s\n' '127.0.0.1 localhost' "$net.1 $HOSTNAME" >/etc/hosts
  printf '%s: files\n' passwd group hosts >/etc/nsswitch.conf
  printf '%s\n' 'root:*:0:0::/run:/bin/false' 'sshd:*:4241:4241::/run/sshd:/bin/false' \
    "alice:*:$alice:$alice::/home/alice:/bin/sh" >/etc/passwd
  printf '%s\n' root:x:0: sshd:x:4241: alice:x:$alice: >/etc/group
  mkdir -p /etc/ssh
  mount -t tmpfs -o mode=755 ssh /etc/ssh
}

make_keys() {
  mkdir -m 700 /home/alice/.ssh
  ssh-keygen -q -t ed25519 -N '' -f /etc/ssh/host_key
  ssh-keygen -q -t ed25519 -N '' -f /home/alice/.ssh/id_ed25519
  echo "host* $(cat /etc/ssh/host_key.pub)" >/home/alice/.ssh/known_hosts
}

# The words before a command that runs on the lab's machine.
# shellcheck disable=SC2034 # the other files use it
as_alice=(setpriv --reuid "$alice" --regid "$alice" --clear-groups
  env -i HOME=/home/alice LANG=C.UTF-8 "PATH=/run/jdk/bin:$tools")

# Runs a command on a host, as root and without ssh.
on() { nsenter --target "${first_process[$1]}" --net --mount --pid --uts --time "${@:2}"; }

# boot NAME NUMBER SECONDS [no-java|no-login]: starts a host. NUMBER ends its address, and its monotonic
# clock is SECONDS ahead. Its home is as it was.
boot() {
  local name=$1 address=$net.$2 path=/run/jdk/bin:$tools keys=$work/$1/alice/.ssh/authorized_keys others
  mkdir -p "${keys%/*}"
  cp /home/alice/.ssh/id_ed25519.pub "$keys"
  chown -R $alice:$alice "$work/$name/alice"
  case ${4:-} in
    no-java) path=$tools ;;
    no-login) : >"$keys" ;;
  esac
  # shellcheck disable=SC2016 # the shell of the host expands them
  unshare --net --mount --pid --uts --time --monotonic "$3" --boottime "$3" --mount-proc --kill-child sh -ec '
    echo "$1" >/proc/sys/kernel/hostname
    mount --bind "$2/$1" /home
    umount -l "$2"
    mount -t tmpfs tmp /tmp
    exec "$(command -v sshd)" -D -e -f /dev/null -h /etc/ssh/host_key -o PidFile=none -o "SetEnv=PATH=$3" \
      -o PasswordAuthentication=no -o KbdInteractiveAuthentication=no
  ' host "$name" $work $path </dev/null >>"$work/$name.log" 2>&1 &
  disown
  await "the first process of $name" pgrep -P $! >/dev/null
  first_process[$name]=$(pgrep -P $!)
  ip link add "$name" type veth peer name eth0 netns "${first_process[$name]}"
  ip link set "$name" master switch up
  on "$name" sh -ec "ip link set lo up; ip address add $address/24 dev eth0; ip link set eth0 up"
  others=$(grep -v " $name\$" /etc/hosts)
  printf '%s\n' "$others" "$address $name" >/etc/hosts.next
  mv /etc/hosts.next /etc/hosts
  await "the sshd of $name" listens "$name" 22
}

listens() { [ -n "$(on "$1" ss -H -l -t "sport = $2")" ]; }
pull_cable() { ip link set "$1" down; }
plug_cable() { ip link set "$1" up; }

# Ends all processes of a host. The link goes first, so that no peer sees a connection close.
switch_off() {
  ip link delete "$1"
  kill -KILL "${first_process[$1]}"
  await "the end of $1" test ! -e "/proc/${first_process[$1]}"
}
