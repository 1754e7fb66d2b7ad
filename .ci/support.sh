# shellcheck shell=bash
# Sourced by .ci/run: what its stages share.

export PATH="$PATH:${XDG_CACHE_HOME:-$HOME/.cache}/hotpair-ci/bin"

outside=$(mktemp -d)
other_jdk=$(compgen -G '/usr/lib/jvm/*25*' | head -n 1 || true)
background=""
trap '[ -z "$background" ] || kill -- "-$background" 2>/dev/null || true; rm -rf "$outside"' EXIT

fail() {
  echo "$*" >&2
  exit 1
}

announce() {
  echo "== after $((SECONDS / 60)) min $((SECONDS % 60)) s: $*"
}

run() {
  local name
  for name; do
    declare -F "stage_$name" >/dev/null ||
      fail "There is no stage '$name'. The stages are: $(compgen -A function stage_ | sed s/stage_// | xargs)"
  done
  for name; do
    announce "$name"
    "stage_$name"
  done
}

# Starts a stage that only computes. In the idle scheduling class it gets the CPU time that the next
# stages leave unused, and does not delay their heartbeats.
start_background() {
  set -m # gives the stage a process group, which the trap can end
  chrt --idle 0 .ci/run "$1" </dev/null >"$outside/background.log" 2>&1 &
  background=$!
  set +m
}

await_background() {
  announce "the stage in the background"
  local status=0
  wait "$background" || status=$?
  background=""
  sed 's/^/   /' "$outside/background.log"
  return "$status"
}

# A test may be skipped only for what .ci/install cannot provide: the real order flow, and IPv6.
maven() {
  mvn -B -ntp "$@" | tee "$outside/maven.log"
  if grep -a '^SKIPPED ' "$outside/maven.log" | grep -vE '^SKIPPED (RealFilesTest|Ipv6Test) '; then
    fail "The tests above were skipped. Run .ci/install, and then this stage, as root."
  fi
}

# Runs tests of the quick tier again, with other options.
rerun() {
  maven surefire:test -Dsurefire.failIfNoSpecifiedTests=false -Dtest="$1" "${@:2}"
}

needs_build() {
  [ -n "${IS_BUILT:-}" ] || stage_build
}

unpack_archive() {
  tar -C "$outside" -xzf engine/dist/target/hotpair-*.tar.gz
}
