# shellcheck shell=sh disable=SC2046,SC2086,SC2154 # variables of the launcher; lists are split at spaces
# Maven compiles a whole module and its tests after any edit. For `calx test CLASS`, this narrows that to the edited files and
# those that name them. The next build of any other kind compiles the module whole.

source_list() { find "$root/$1/src" -name '*.java' | LC_ALL=C sort | cksum; }

# Notes that modules and their tests are compiled as they were at the start of this run: `mark_compiled MODULE...`.
mark_compiled() {
  for module in "$@"; do
    source_list "$module" >"$root/$module/target/compiled.stamp"
    touch -r "$state/tests.begun" "$root/$module/target/compiled.stamp"
  done
}

# Backdates the classes to compile: `backdate_edited MODULE`. Returns 1 if more has changed than existing Java files of one module.
backdate_edited() (
  cd "$root" && [ $# -eq 1 ] || exit 1
  stamp=$1/target/compiled.stamp
  [ "$(cat "$stamp" 2>/dev/null)" = "$(source_list "$1")" ] || exit 1
  others=$(echo "$all_modules" | grep -vxF "$1" | sed 's:$:/src/main:')
  ! is_newer "$stamp" pom.xml common/catalogue $(printf '%s/pom.xml ' $all_modules) $others || exit 1
  names=$(find "$1/src" -name '*.java' -newer "$stamp" | sed 's:.*/::; s:\.java$::')
  [ -n "$names" ] || exit 0
  touch "$1/target/partly-compiled"
  grep -rlwF --include='*.java' "$names" "$1/src" \
    | sed 's:/src/main/java/:/target/classes/:; s:/src/test/java/:/target/test-classes/:; s:java$:class:' \
    | xargs touch -c -t $long_ago "$1/target/partly-compiled"
)
