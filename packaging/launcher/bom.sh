#!/bin/sh
# Prints the CycloneDX bill of materials of a filled package: bom.sh FOLDER VERSION MAVEN_LIST PACKAGE_LOCK
# It fails if Maven lists a library that the folder or legal/libraries.txt lacks.
set -eu
home=$1 version=$2 maven_list=$3 package_lock=$4

licence_of() {
  awk -v jar="$1" '$1 ~ /[-_]$/ && index(jar, $1) == 1 && length($1) > length(best) {
      best = $1; licence = $3 ~ /^http/ ? "\"id\":\"" $2 "\"" : "\"name\":\"" $2 " " $3 "\"" }
    END { if (best == "") { print "no licence is named for " jar > "/dev/stderr"; exit 1 } print licence }' "$home/legal/libraries.txt"
}

# Maven lists GROUP:NAME:jar[:CLASSIFIER]:VERSION:SCOPE.
jars=$(awk '/:jar:/ { n = split($1, part, ":"); print part[1], part[2], part[n - 1], (n > 5 ? part[4] : "") }' "$maven_list")

printf '{"bomFormat":"CycloneDX","specVersion":"1.6","version":1,\n'
printf '"metadata":{"component":{"type":"application","name":"calx","version":"%s","licenses":[{"license":{"id":"Apache-2.0"}}]}},\n' "$version"
printf '"components":[\n'

echo "$jars" | LC_ALL=C sort | while read -r group name number classifier; do
  jar=$name-$number${classifier:+-$classifier}.jar
  hash=$(sha256sum <"$home/app/lib/$jar")
  licence=$(licence_of "$jar")
  printf '{"type":"library","group":"%s","name":"%s","version":"%s","purl":"pkg:maven/%s/%s@%s%s",' \
    "$group" "$name" "$number" "$group" "$name" "$number" "${classifier:+?classifier=$classifier}"
  printf '"hashes":[{"alg":"SHA-256","content":"%s"}],"licenses":[{"license":{%s}}]},\n' "${hash%% *}" "$licence"
done

# What the page is bundled from: the packages that are not only for development.
[ ! -d "$home/page" ] || awk -F '"' '
  /^    "node_modules\// { name = $2; sub(/.*node_modules\//, "", name); number = licence = ""; skip = 0 }
  /^      "version":/ { number = $4 }
  /^      "license":/ { licence = $4 }
  /^      "(dev|devOptional|link)": true/ { skip = 1 }
  /^    }/ && name != "" {
    path = name; sub(/^@/, "%40", path)
    if (!skip) printf "{\"type\":\"library\",\"name\":\"%s\",\"version\":\"%s\",\"purl\":\"pkg:npm/%s@%s\"%s},\n",
      name, number, path, number, licence == "" ? "" : ",\"licenses\":[{\"expression\":\"" licence "\"}]"
    name = ""
  }' "$package_lock"

printf '{"type":"platform","name":"OpenJDK","version":"%s","licenses":[{"expression":"GPL-2.0-only WITH Classpath-exception-2.0"}]}\n]}\n' \
  "$(sed -n 's/^JAVA_VERSION="\(.*\)"/\1/p' "$home/runtime/release")"
