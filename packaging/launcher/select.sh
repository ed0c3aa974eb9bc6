# shellcheck shell=sh disable=SC2034,SC2046,SC2086,SC2154 # variables of the launcher; lists are split at spaces
# Reads the arguments of `calx test`. Sets selected (folders of modules), everything, ui and coverage (yes or no), suite (quick, short,
# system, all or long), shard, chosen (source files, if only these classes run), seed, and options (for Maven).

test_usage() {
  cat <<'TEXT'
Usage: calx test [OPTION]... [MODULE | TEST]...

Without arguments, it makes the quick run: the cheap tests of every module and of the web page, golden logs, released data,
the repository's rules, and a real venue that trades, rents, is killed and restarts. That takes a few minutes, and needs no root.

  MODULE        the short tests of a module, such as gateway or exchange/gateway; ui is the web page
  TEST          a test class or one of its methods, such as ExchangeReplayTest or 'ExchangeReplayTest#someMethod'
  --changed     the modules with files that differ from the upstream branch, or from main
  --short       all short tests: those that are not tagged "system" or "long"
  --system      the tests that need many processes or outside programs, instead of the short ones
  --all         short and system tests, format, lint and the manual's build: what CI runs
  --long        the tests tagged "long" that have not passed yet, as testing/long-results.tsv records;
                with modules or classes, all of their tests
  --release     the long tests that a release needs, unless they have passed at this commit
  --shard K/N   part K of N parts of equal cost: of --all, or with --long of the long tests alone
  --no-ui       leave out the web page
  --coverage    measure with JaCoCo which lines of Java the tests run
  --save-costs  run nothing, but write the last run's CPU times into testing/test-costs.tsv

The whole output is in .build/test.log.
CALX_SEED=N sets the seed of random tests. Without it, the quick run takes 1, and any other run draws a new one.
TEXT
}

select_module() {
  case " $selected " in
    *" $1 "*) ;;
    *) selected="$selected $1" ;;
  esac
}

select_by_name() {
  for module in $all_modules; do
    case ${1%/} in "$module" | "${module##*/}") select_module "$module" && return ;; esac
  done
  die 2 "'$1' is not a module; the modules are $(for module in $all_modules; do printf '%s, ' "${module##*/}"; done)ui"
}

select_by_class() {
  found=$(cd "$root" && find $(printf '%s/src/test/java ' $all_modules) -name "${1%%#*}.java" 2>/dev/null)
  [ -n "$found" ] || die 2 "there is no test class ${1%%#*}"
  for file in $found; do select_module "${file%%/src/test/java/*}"; done
  classes=${classes:+$classes,}$1
}

# Lists the source files that have tests with a tag: `tagged TAG MODULE...`.
tagged() (
  tag=$1
  shift
  [ $# -eq 0 ] || { cd "$root" && grep -rlsE "^ *@([a-z.]*)Tag\(\"$tag\"\)" $(printf '%s/src/test/java ' "$@"); }
)

# Filters the paths of test classes: `classes_of_shard COSTS`.
classes_of_shard() { COSTS=$1 awk -v "shard=$shard" -f "$root/packaging/launcher/shard.awk"; }

# The first shard also tests the page and runs the checks.
is_first_shard() { [ -z "$shard" ] || [ "${shard%/*}" = 1 ]; }

# Narrows the selected modules to the classes of one shard.
select_shard() {
  echo "$shard" | grep -Eqx '[1-9][0-9]{0,2}/[1-9][0-9]{0,2}' && [ "${shard%/*}" -le "${shard#*/}" ] \
    || die 2 "--shard needs K/N with K from 1 to N and N below 1000, such as 2/4, not '$shard'"
  [ $suite = long ] || [ $suite = all ] || die 2 "--shard splits a whole run; add --long or --all"
  [ -z "$classes" ] || die 2 "--shard chooses the test classes; name modules or nothing"
  if [ $suite = all ]; then
    chosen=$(test_classes $selected | classes_of_shard "$test_costs")
    [ -n "$chosen" ] || selected=
    is_first_shard || page_selected=no
    return
  fi
  select_long_tests_of $(tagged long $selected | LC_ALL=C sort | classes_of_shard "$root/$long_table")
}

long_table=testing/long-tests.tsv
long_results=testing/long-results.tsv

# `select_long_tests_of FILE...`
select_long_tests_of() {
  selected= everything=no page_selected=no only_long=yes
  for file in "$@"; do
    select_module "${file%%/src/test/java/*}"
    classes=${classes:+$classes,}${file#*/src/test/java/}
  done
}

# Prints the last commit that changed more than the results, so that they can be committed. A plus stands for further edits.
tested_commit() (
  cd "$root" && commit=$(git log -1 --abbrev=8 --format=%h -- . ":!$long_results" 2>/dev/null)
  [ -z "$(git status --porcelain -- . ":!$long_results" 2>/dev/null)" ] || commit=$commit+
  echo "${commit:-unknown}"
)

# `long_classes no` lists the files of the classes that are still to run, and `long_classes yes` reports on all.
long_classes() {
  tagged long $all_modules | LC_ALL=C sort | TABLE=$root/$long_table RESULTS=$root/$long_results \
    awk -v "report=$1" -v "gate=$gate" -v "commit=$long_commit" -f "$root/packaging/launcher/long.awk"
}

select_suite() {
  [ $suite = quick ] || [ $suite = "$1" ] || die 2 "choose one of --short, --system, --all and --long"
  suite=$1
}

# Maven's options for the tags that run. A class that is named runs with its system tests.
tag_options() {
  case $suite in
    quick) echo -DexcludedGroups=long,system -Dsurefire.forks=1 ;;
    short) [ -n "$classes" ] || echo -DexcludedGroups=long,system ;;
    system) echo -Dgroups=system ;;
    long) echo -DexcludedGroups= ${only_long:+-Dgroups=long} ;;
  esac
}

# Selects the module that a changed file belongs to. Other files are checked by acceptance: docs, the launcher, CI.
select_by_file() {
  case $1 in
    ui/*) page_selected=yes && return ;;
    sdk/typescript/*) page_selected=yes ;;
    sdk/java/* | testing/report/*) select_by_name acceptance ;;
    pom.xml) everything=yes && return ;;
    common/catalogue/*) select_by_name api && select_by_name core && select_by_name cluster && return ;;
  esac
  owner=
  for module in $all_modules; do
    case $1 in "$module"/*) [ ${#module} -le ${#owner} ] || owner=$module ;; esac
  done
  select_by_name "${owner:-acceptance}"
}

select_changed() {
  base=$(git -C "$root" merge-base HEAD '@{upstream}' 2>/dev/null || git -C "$root" merge-base HEAD main 2>/dev/null \
    || git -C "$root" rev-parse HEAD 2>/dev/null) || die 5 "--changed needs a Git checkout; name the modules instead"
  while read -r file; do
    [ -z "$file" ] || select_by_file "$file"
  done <<FILES
$(git -C "$root" -c core.quotePath=false diff --name-only --no-renames "$base")
$(git -C "$root" -c core.quotePath=false ls-files --others --exclude-standard)
FILES
}

select_tests() {
  selected= classes= named=no whole_modules=no everything=no page_selected=no ui=yes suite=quick chosen= shard= coverage=no
  only_long= gate=no long_commit= results_option=
  while [ $# -gt 0 ]; do
    argument=$1
    shift
    case $argument in
      --no-ui) ui=no ;;
      --short | --system | --all | --long) select_suite "${argument#--}" ;;
      --release) gate=yes && select_suite long ;;
      --shard=?*) shard=${argument#*=} ;;
      --shard)
        [ -n "${1:-}" ] || die 2 "--shard needs K/N, such as 2/4"
        shard=$1
        shift
        ;;
      --coverage) coverage=yes ;;
      --save-costs) die 2 "--save-costs takes no other argument; use it after a run" ;;
      --changed) named=yes whole_modules=yes && select_changed ;;
      -*) die 2 "test has no option '$argument'; see calx test --help" ;;
      ui | ui/) named=yes page_selected=yes ;;
      [[:upper:]]*) named=yes && select_by_class "$argument" ;;
      *) named=yes whole_modules=yes && select_by_name "$argument" ;;
    esac
  done
  [ -z "$classes" ] || [ $whole_modules = no ] || die 2 "name modules or test classes, not both"
  [ $named = yes ] || everything=yes
  [ $everything = no ] || selected=$all_modules page_selected=yes
  [ $suite != quick ] || [ $named = no ] || suite=short
  [ $suite != quick ] || choose_quick_run
  builds_page=$ui
  [ $gate = no ] || [ $named$shard = no ] || die 2 "--release chooses the test classes, so it takes no names and no --shard"
  [ $suite != long ] || long_commit=$(tested_commit)
  [ -z "$shard" ] || select_shard
  [ $suite != long ] || [ $everything = no ] || select_long_tests_of $(long_classes no)
  [ $page_selected = yes ] && [ -f "$root/ui/package.json" ] || ui=no
  if [ -z "$selected" ] && [ $ui = no ]; then
    [ -z "$only_long" ] || [ -n "$shard" ] || { long_classes yes && say "to start again, empty $long_results"; }
    say "nothing to test"
    exit 0
  fi

  seed=${CALX_SEED:-}
  case ${seed#-} in *[!0-9]*) die 2 "CALX_SEED must be a whole number, not '$seed'" ;; esac
  [ $suite != quick ] || seed=${seed:-1}
  [ -n "$seed" ] || seed=$(($(od -An -N4 -tu4 /dev/urandom) / 2))
  export CALX_SEED="$seed"
  options="-Dcalx.seed=$seed $(tag_options) ${classes:+-Dtest=$classes -Dsurefire.failIfNoSpecifiedTests=false}"
  [ $suite = long ] || [ -n "$classes" ] || options="$options -Djunit.jupiter.execution.timeout.default=20m -Dcalx.hang.seconds=1260"
  # One method says nothing about its class.
  case $suite:$classes in *'#'*) ;; long:*) results_option=-Dcalx.results=$root/$long_results ;; esac
  [ $coverage = no ] || options="$options -Pcoverage"
}
