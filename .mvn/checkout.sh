# shellcheck shell=bash
# Sourced by the hotpair script in a source checkout. Builds the jars if they are missing or out of
# date, and sets class_path and options.

module=engine/dist
# The benchmarks are not part of the main archive, so they have their own class path.
[ "$command" != bench ] || module=benchmarks
target="$home/$module/target"
# Commands run from a copy of the jars, so that Maven can clean and build meanwhile.
copy="$home/.hotpair/${module##*/}"
# Maven writes this file after the jars. Its modification time is the start of that build.
stamp=hotpair-built

# Succeeds if no source file is newer than the build in directory $1.
is_newest() {
  [ -f "$1/$stamp" ] &&
    [ -z "$(find "$home/pom.xml" "$home/.mvn" "$home"/{transport,journal,engine/{kernel,core,samples,gateway,operator,lab,tools},"$module"}/{pom.xml,src/main} \
      -newer "$1/$stamp" -print -quit)" ]
}

# Succeeds if Maven is building this checkout, unless that build started this script.
is_maven_here() {
  [ -z "${MAVEN_CMD_LINE_ARGS+x}" ] &&
    grep -qsxzF -f - /proc/[0-9]*/cmdline <<<"-Dmaven.multiModuleProjectDirectory=$home"
}

# Runs Maven without the user's garbage collector, because the build selects its own.
maven() (
  for name in JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; do
    [ -z "${!name:-}" ] || export "$name=${!name//"$own_collector"/}"
  done
  cd "$home" && mvn "$@"
)

build() {
  command -v mvn >/dev/null 2>&1 ||
    fail "Maven (mvn) is needed to build Hotpair the first time: install it and put it on the PATH"
  echo "hotpair: building, once..." >&2
  mkdir -p "$target"
  rm -f "$target"/hotpair-*.jar # a jar of another version would remain
  local log="$target/hotpair-build.log"
  if ! maven -q -B -pl "$module" -am -DskipTests \
    -Dassembly.skipAssembly=true -Dhotpair.lock=/dev/null package >"$log" 2>&1 </dev/null; then
    cat "$log" >&2
    fail "the build failed; its output is above and in $log"
  fi
}

# Copies the current build, and builds first if necessary. The lock on pom.xml lets only one of
# several concurrent calls do so. Maven waits for the same lock before it starts.
provide() {
  local told="" next old
  exec 9<"$home/pom.xml"
  while flock 9 && ! is_newest "$target" && is_maven_here; do
    flock -u 9
    [ -n "$told" ] || echo "hotpair: waiting for Maven, which builds here..." >&2
    told=yes
    sleep 0.5
  done
  if ! is_newest "$copy"; then
    is_newest "$target" || build
    mkdir -p "$home/.hotpair"
    next=$(mktemp -d "$copy-XXXXXX")
    chmod 755 "$next"
    cp -p "$target"/hotpair-*.jar "$target"/lib/*.jar "$target/$stamp" "$next"
    [ "$module" != benchmarks ] || cp -pR "$target/aeron-cluster" "$next"
    ln -s "$next" "$next/current"
    mv -T "$next/current" "$copy"
    for old in "$copy"-??????; do
      [ "$old" = "$next" ] || (flock -n 8 && rm -rf "$old") 8<"$old" || true # still in use
    done
  fi
  exec 9<&-
}

is_newest "$copy" || provide
# The shared lock keeps a later build from removing this copy while the command runs.
until current=$(readlink "$copy") && exec 8<"$current" && flock -s 8 && [ -e "$current/$stamp" ]; do
  : # a newer build has just replaced the copy
done 2>/dev/null
class_path="$current/*"
options="$home/.mvn/java-options"
