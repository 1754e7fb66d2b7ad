# shellcheck shell=bash disable=SC2034
# Sourced by .ci/install and .ci/run: the programs that come from conda-forge.

tools=${XDG_CACHE_HOME:-$HOME/.cache}/hotpair-ci

# The oldest build of Java 25 on conda-forge.
other_jdk=25.0.1
