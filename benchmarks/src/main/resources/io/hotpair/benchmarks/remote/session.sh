# shellcheck shell=sh disable=SC2154
# Runs on another host for the length of one ssh session. It receives the files, starts the agent, and
# removes everything afterwards. SshSession sets the variables, and appends calls of the functions.

fail() {
  printf '%s\n' "$*" >&2
  exit 1
}

# The agent and all processes that it starts form one process group. SIGKILL also ends a stopped one.
clean() {
  trap '' HUP INT TERM PIPE
  if [ -n "$agent" ]; then
    tries=0
    while kill -KILL "-$agent" 2>/dev/null && [ "$((tries += 1))" -le 100 ]; do sleep 0.1; done
  fi
  # A killed node leaves its status file, which names the node's directory.
  for file in /dev/shm/hotpair.process-*; do
    if [ -O "$file" ] && grep -qsF "/${root##*/}/" "$file"; then rm -f "$file"; fi
  done
  { cd / && rm -rf "$root" ${memory:+"$memory"}; } || exit 254
}

prepare() {
  export LC_ALL=C.UTF-8
  { command -v setsid && command -v taskset && timeout --foreground 60 true; } >/dev/null 2>&1 ||
    fail "setsid, taskset or GNU timeout is missing. Install util-linux and coreutils"
  for core in $(echo "$cores" | tr , ' '); do
    taskset -c "$core" true 2>/dev/null ||
      fail "this user cannot use core $core. Choose --cores from those that lscpu lists"
  done
  if [ -n "$java_home" ]; then
    bin=$(CDPATH='' cd -- "$java_home/bin" 2>/dev/null && [ -x java ] && pwd) ||
      fail "$java_home/bin/java does not exist. Correct --java-home"
    PATH=$bin:$PATH
  fi
  version=$(java -XX:-UsePerfData -version 2>&1 </dev/null | sed -n 's/.* version "\([0-9]*\).*/\1/p')
  [ "${version:-0}" -ge 25 ] ||
    fail "Java 25 or later is not on the PATH of ssh commands. Install it, or give --java-home"

  agent='' memory=''
  root=$(CDPATH='' cd -- "$parent" 2>/dev/null && mktemp -d "$PWD/hotpair-bench-XXXXXXXXXX" 2>/dev/null) ||
    fail "cannot create a directory in '$parent'. Give a --dir that exists, and that this user can write"
  trap clean EXIT
  trap 'exit 1' HUP INT TERM PIPE
  memory=$(mktemp -d /dev/shm/hotpair-bench-XXXXXXXXXX) || fail "Make /dev/shm writable for this user"
  { cd "$root" && mkdir lib lib/aeron-cluster input tmp && ln -s "$memory" memory; } || exit 1
  export XDG_CACHE_HOME="$root" # JNA unpacks its library there
}

# receive NAME BYTES SECONDS. The sender waits for each request, so head cannot read too far.
receive() {
  printf '\n%s\n' "$request"
  { timeout --foreground "$3" head -c "$2" >"$1" && [ "$(wc -c <"$1")" -eq "$2" ]; } ||
    fail "the copy of $1 is incomplete. Check the connection, and the free space in $parent"
}

# run MASK JAVA_ARGUMENT...
run() {
  mask=$1
  shift
  if grep -qsE '\[(madvise|always)\]' /sys/kernel/mm/transparent_hugepage/enabled; then
    set -- -XX:+UseTransparentHugePages "$@"
  fi
  exec 3<&0 # a background command would get no input otherwise
  # A stalled agent cannot notice that the session has ended. A write to the session fails then.
  watch='trap "" PIPE; while sleep 10 && echo >&2; do :; done; kill -KILL 0'
  setsid taskset -c "$mask" sh -c "($watch) & exec java \"\$@\"" sh "$@" <&3 3<&- &
  agent=$!
  wait "$agent"
}
