#!/usr/bin/env bash
# Functions that run test classes in JVMs that Maven cannot start or shard. Source this file in the root directory.

root="$PWD"

# `build [OPTION]...` compiles the tests, and sets `options` as the poms do for Surefire and Failsafe.
build() {
  mvn -B -ntp -q -DskipTests -DskipITs "$@" verify dependency:build-classpath -Dmdep.outputFile=target/tests.classpath
  export LC_ALL=C.UTF-8 TESTCONTAINERS_RYUK_DISABLED=true
  read -ra options <<<"$(sed -n 's|.*<testJvm>\(.*\)</testJvm>|\1|p' pom.xml) ${ORDEAL_API_SETTING:-}"
  options+=(-ea -Djunit.jupiter.extensions.autodetection.enabled=true -Dtests.groups=all "-Dordeal.results=$root/results/runs")
}

classpath() { echo "$PWD/target/test-classes:$PWD/target/classes:$(cat target/tests.classpath)"; }

# `launch SECONDS RESULTS JAVA... -- COMMAND...` runs a command of LongTests in the current module, and writes
# RESULTS.log and RESULTS.tsv. It ends the JVM's process group; Ordeal's reaper then removes nodes and containers.
launch() {
  local limit="$1" results="$2" java=() status=0 group
  shift 2
  while [ "$1" != -- ]; do java+=("$1"); shift; done
  shift
  setsid timeout -k 30 "$limit" "${java[@]}" -cp "$(classpath)" "${options[@]}" \
    dev.ordeal.testing.LongTests "$@" "$results.tsv" >"$results.log" 2>&1 </dev/null &
  group=$!
  trap 'kill "$group"' TERM INT
  wait "$group" || { status=$?; wait "$group" || true; }
  kill -KILL -- "-$group" 2>/dev/null || true
  if [ "$status" -eq 124 ]; then
    printf 'fail\t0\tJVM\tit did not end within %s s\n' "$limit" >>"$results.tsv"
  elif [ "$status" -gt 1 ] || { [ "$status" -eq 1 ] && ! grep -qs ^fail "$results.tsv"; }; then
    printf 'fail\t0\tJVM\tit ended with status %s\n' "$status" >>"$results.tsv"
  fi
}

# `row RESULTS REGEX` prints the results of a JVM. It fails if a test failed, if none ran, or if the reason of a skip
# does not match.
row() {
  awk -F'\t' -v name="${1##*/}" -v may="$2" '
    { n[$1]++; seconds += $2 }
    $1 == "skip" && may == "." { next }
    $1 != "pass" { notes = notes "\n       " $1 " " $3 ": " $4; bad = bad || $1 == "fail" || ($1 == "skip" && $4 !~ may) }
    END { printf "%-4s %-40s %5d s %3d passed %2d inconclusive %2d failed %2d skipped%s\n", bad || !NR ? "FAIL" : "ok",
            name, seconds, n["pass"], n["inconclusive"], n["fail"], n["skip"], notes; exit bad || !NR }' "$1.tsv"
}
