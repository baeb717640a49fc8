# Ends the processes of a lab that has died, or of a learner's program. Read by `sh -c`.
#
# Standard input is a pipe that only the lab holds; on it come lines `add PID`, `group PID`,
# `marked NUMBER` and `gone PID`. When the lab closes the pipe, or dies, whatever is recorded
# and has not ended is killed. SIGKILL ends stopped processes too.

trap '' INT QUIT HUP TERM TSTP
proc=/proc${LAB_PORTABLE:+/none} # LAB_PORTABLE forces the fallbacks for macOS

# When a process started, in whatever form this system says it; empty if there is none.
started() {
  if [ -r "$proc/$1/stat" ]; then
    read -r stat 2>/dev/null <"$proc/$1/stat" || return 0
    # the second field is a name in parentheses, which may hold blanks: count after it
    set -- ${stat##*) }
    echo "${20}"
  else
    ps -o lstart= -p "$1" 2>/dev/null | tr -d ' '
  fi
}

recorded=""
groups=""
marks=""
while read -r verb pid; do
  case $verb in
    add)
      start=$(started "$pid")
      [ -z "$start" ] || recorded="$recorded $pid/$start"
      ;;
    group) groups="$groups $pid/$(started "$pid")" ;;
    marked) marks="$marks $pid" ;;
    gone)
      kept=""
      for one in $recorded; do
        [ "${one%%/*}" = "$pid" ] || kept="$kept $one"
      done
      recorded=$kept
      ;;
  esac
done

# While a group has a member, no other process can get its number.
for one in $groups; do
  pid=${one%%/*}
  case $(started "$pid") in "" | "${one#*/}") kill -s KILL -- "-$pid" 2>/dev/null ;; esac
done
for one in $recorded $groups; do
  pid=${one%%/*}
  [ -z "${one#*/}" ] || [ "$(started "$pid")" != "${one#*/}" ] || kill -9 "$pid" 2>/dev/null
done
# A process can start another one before it dies, so the search repeats until it finds no new one.
for mark in $marks; do
  killed=""
  while
    before=$killed
    for one in $(grep -l -s "^Max file locks *$mark " "$proc"/[0-9]*/limits); do
      one=${one%/limits}
      pid=${one##*/}
      case "$killed " in *" $pid "*) ;; *) kill -9 "$pid" 2>/dev/null; killed="$killed $pid" ;; esac
    done
    [ "$killed" != "$before" ]
  do :; done
done
exit 0
