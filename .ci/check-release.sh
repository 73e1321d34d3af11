#!/usr/bin/env bash
# Builds a release twice and compares the files. Then runs an example outside the checkout, with Ordeal from the
# release directory alone.
set -euo pipefail
cd "$(dirname "$0")/.."

version=${1:-0.0.0-check}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

for build in first second; do
  mvn -B -ntp -q clean deploy -Prelease -Drevision="$version" -Drelease.directory="$work/$build"
done
diff -r -x 'maven-metadata.xml*' "$work/first" "$work/second"
echo "release: two builds of $version have identical files"

# An empty local repository shows that nothing comes from an earlier mvn install.
cp -r examples/counter "$work/project"
cd "$work/project"
sed -i -e "/<artifactId>ordeal<\/artifactId>/{n;d}" -e "s#^  <dependencies>#\
  <repositories><repository><id>ordeal</id><url>file://$work/first</url></repository></repositories>\n\
  <dependencyManagement><dependencies><dependency>\n\
    <groupId>dev.ordeal</groupId><artifactId>ordeal-bom</artifactId><version>$version</version>\n\
    <type>pom</type><scope>import</scope>\n\
  </dependency></dependencies></dependencyManagement>\n&#" pom.xml
mvn -B -ntp -q test -Dtest=CounterTest -Dmaven.repo.local="$work/local"
test -n "$(find results/runs -name report.html)"
echo "release: a trial ran with $version from the release directory"
