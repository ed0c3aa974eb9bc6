# shellcheck shell=sh disable=SC2034,SC2046,SC2086,SC2154 # variables of the launcher; lists are split at spaces
# Runs the tests and counts.

has_chromium() {
  for browser in "${CHROMIUM:-chromium}" chromium-browser google-chrome google-chrome-stable; do
    CHROMIUM=$(command -v "$browser") && export CHROMIUM && return 0
  done
  return 1
}

# Installs Debian packages where that takes no password: `install_packages PACKAGE...`.
install_packages() {
  [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null 2>&1 || return 1
  say "installing $*"
  { apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends "$@"; } >"$state/apt.log" 2>&1 && return 0
  say "$* could not be installed; the output is in $state/apt.log"
  return 1
}

# One line for each test class and each other step, as org.calx.report.ClassReport describes.
cpu_report=$state/reports/cpu.tsv
# What the test JVMs of one run share.
scratch=$state/scratch

# Sets cpu_seconds to the CPU time of this shell's children that have ended. In a pipe, `times` would report on the pipe's shell.
read_cpu_seconds() {
  times >"$state/reports/$1.times"
  cpu_seconds=$(awk -F '[ms ]+' 'NR == 2 { gsub(/,/, "."); printf "%d", $1 * 60 + $2 + $3 * 60 + $4 + 0.5 }' "$state/reports/$1.times")
  rm "$state/reports/$1.times"
}

# Runs a step and adds its times to the report: `measure NAME COMMAND...`.
measure() (
  step=$1 step_begun=$(date +%s)
  shift
  "$@"
  step_result=$?
  read_cpu_seconds "$step"
  printf '0\t%s\t%s\t%s\t\n' "$cpu_seconds" $(($(date +%s) - step_begun)) "$step" >>"$cpu_report"
  exit $step_result
)

# The whole output of a run, and that of each of its steps while it runs.
test_log=$state/test.log
step_logs=$state/reports/steps

# Runs a step with its output in a file, which it names in step_log: `logged NAME COMMAND...`. Lanes run side by side, so the
# output joins the whole log when the step ends.
logged() {
  step_log=$step_logs/$1.log
  shift
  ("$@") >"$step_log" 2>&1
  logged_result=$?
  cat "$step_log" >>"$test_log"
  return $logged_result
}

# The same for a run of Maven's tests, whose progress is shown.
logged_with_progress() {
  step_log=$step_logs/$1.log
  shift
  { ("$@") 2>&1; echo $? >"$step_log.code"; } | tee "$step_log" | show_progress >&2
  cat "$step_log" >>"$test_log"
  return "$(cat "$step_log.code")"
}

# Shows each failed class, each 25th class of a module, and each module's count. This is no awk, since mawk waits for a full buffer.
show_progress() {
  tested= classes_done=0
  while IFS= read -r line; do
    case $line in
      '[INFO] '*'-< org.calx:'*) tested=${line#*org.calx:} classes_done=0 ;;
      '['*'] Tests run: '*' -- in '*)
        classes_done=$((classes_done + 1))
        case $line in *'<<< '*) echo "calx: ${tested%% *}: failures in ${line##* -- in }" ;; esac
        [ $((classes_done % 25)) != 0 ] || echo "calx: ${tested%% *}: $classes_done classes so far"
        ;;
      '['*'] Tests run: '*) echo "calx: ${tested%% *}: ${line#*] }" ;;
    esac
  done
}

# For the summary: `record_failure WHAT [FILE]`. It shows the errors in the file, or else the file's end: a CI log is all that is kept.
record_failure() {
  {
    echo "failed: $1"
    [ -z "${2:-}" ] || { grep -a -m 40 '^\[ERROR\] *[^ ]' "$2" || tail -n 40 "$2"; } | cut -c 1-400 | sed 's/^/  /'
  } >>"$state/checks.failed"
}

record_skip() { printf '0\t0\t0\t%s\t%s\n' "$1" "$2" >>"$cpu_report"; }

run_vitest() {
  say "web page: $1 tests"
  (cd "$root/ui" && logged "page-$1" measure "page-$1" env NO_COLOR=1 npm exec -- vitest run --project "$1" --reporter=default --reporter=junit \
    "--outputFile.junit=$state/reports/ui-$1.xml") || record_failure "web page: $1 tests" "$step_logs/page-$1.log"
}

# Java's stories in the browser need this too.
prepare_page() {
  [ $suite = quick ] || has_chromium || { install_packages chromium fonts-dejavu-core && has_chromium; }
  measure page-build with_lock build_ui && return 0
  record_failure "the web page could not be built, so it is not tested" "$state/ui.log"
  return 1
}

test_page() {
  prepare_page || return
  [ $suite = system ] || run_vitest unit
  has_system_tests || return 0
  if has_chromium; then run_vitest e2e; else record_skip page-e2e "needs Chromium: install the package 'chromium'"; fi
}

has_system_tests() { [ $suite != quick ] && [ $suite != short ]; }

has_checks() { { [ $suite = all ] || [ $suite = long ]; } && is_first_shard; }

# Runs a tool that reads the sources: `check NAME COMMAND...`. Exit code 5 means that it is missing, and its last line is the remedy.
check() {
  name=$1
  shift
  say "checking: $name"
  logged "$name" measure "$name" "$@"
  case $? in
    0) ;;
    5) record_skip "$name" "$(tail -n 1 "$step_log" | sed 's/^calx: //')" ;;
    *) record_failure "check: $name" "$step_log" ;;
  esac
}

run_checks() {
  has_checks || return 0
  # The formatter runs long enough for the second compiler to pay.
  (maven_jit=$long_run_jit && check format run_maven -q --fail-at-end spotless:check)
  for language in java python; do
    check "lint-$language" $priority env "CALX_JAVA_HOME=$jdk" "$root/.ci/lint" $language
  done
}

check_manual() {
  render_manual || { tail -n 20 "$state/ui.log" && return 1; }
  $priority npm --prefix "$root/manual" test
}

run_page_checks() {
  has_checks || return 0
  [ "$everything" = no ] || check manual check_manual
  check page-lint $priority npm --prefix "$root/ui" run lint
  check page-types $priority npm --prefix "$root/ui" run typecheck
  check sdk-lint $priority npm --prefix "$root/ui" run lint:sdk
}

# Prints the classes that took most CPU time, the skips, the failures and "N passed, N failed". Returns 1 if a test failed, or in
# CI if a skip is not in .ci/expected-skips.
summary() {
  read_cpu_seconds all
  find "$root" \( -path '*/node_modules' -o -path '*/.git' \) -prune -o \
    \( -path '*/surefire-reports/TEST-*.xml' -o -path "$state/reports/*.xml" \) -newer "$state/tests.begun" -exec cat {} + \
    | LEFT_OUT=$(left_out) EXPECTED_SKIPS=$(expected_skips) CHECKS=$state/checks.failed CPU_REPORT=$cpu_report \
      SKIPS=$state/reports/skipped.txt awk -v "ci=${CI:-}" -v "run=$suite" -v "named=$classes" -v "cpu_seconds=$cpu_seconds" \
      -v "elapsed_seconds=$(($(date +%s) - tests_begun))" -f "$root/packaging/launcher/summary.awk"
}

# Says which tests of the selection did not run, and how to run them.
left_out() {
  [ -z "$classes" ] || return 0
  [ $suite != quick ] || left_out_of_quick_run
  [ -z "$shard" ] || echo "left out: the shards other than $shard"
  case $suite in
    quick | short)
      left_out_classes system
      [ "$ui" = no ] || echo "left out: the page's own tests in Chromium; add --system"
      ;;
    system) echo "left out: the short tests; use --short" ;;
  esac
  [ $suite = long ] || left_out_classes long
  case $selected in
    '' | *testing/acceptance*) ;;
    *) echo "left out: the rules for sources; ./calx test TidyTest ArchitectureTest" ;;
  esac
  has_checks || echo "left out: format, lint and the manual; ./calx test --all runs what CI runs"
}

left_out_classes() {
  count=$(tagged "$1" $selected | grep -c .) || return 0
  echo "left out: the $1 tests of $(count_of_classes "$count"); add --$1"
}

count_of_classes() { if [ "$1" = 1 ]; then echo "1 class"; else echo "$1 classes"; fi; }

expected_skips() {
  grep -sv '^#' "$root/.ci/expected-skips"
  [ "$ui" = yes ] || echo "the page|chromium"
}

# Tests of these modules only compute: none waits for a process, a socket or a deadline. They run at low priority beside the
# others, on the cores that those leave idle while they wait.
computing_modules='model table margin core view index pricing risk-models risk-venue risk files fleet finance contracts convert operations lab'
# Tests of these modules run whole venues as processes.
process_modules='app acceptance bench'

# Runs Maven for some modules: `maven_for NAME MODULES ARGUMENT...`. The modules below them take part without their tests.
maven_for() {
  selection=$state/selection/$1
  list=$2
  shift 2
  rm -rf "$selection"
  for module in $list; do mkdir -p "$selection$root/$module"; done
  run_maven -Dstyle.color=never --fail-at-end "-Dcalx.selection=$selection" -pl "$(echo $list | tr ' ' ,)" -am "$@"
}

# `run_surefire NAME MODULES GOAL...`. A failed test does not fail its module, since Maven would leave out the modules above it: the
# reports show it.
run_surefire() {
  [ -z "$2" ] || logged_with_progress "$1" maven_for "$@" \
    -Dmaven.test.failure.ignore=true "-Dsurefire.hugePages=$(huge_pages)" "-Dcalx.report=$cpu_report" "-Dcalx.scratch=$scratch" \
    ${results_option:+"$results_option"} "-Dcalx.commit=$long_commit" -Djunit.jupiter.extensions.autodetection.enabled=true \
    -Djunit.jupiter.extensions.autodetection.include='org.calx.report.*' $options \
    || record_failure "Maven could not run the tests of: $2" "$step_log"
}

# Runs tests that are built: `test_modules NAME MODULES`. It writes no class, so that several can run at once.
test_modules() { run_surefire "$1" "$2" compile surefire:test $as_built; }

build_selected() {
  say "building"
  remove_stale_libraries
  backdate_stale_classes
  logged build measure build maven_for build "$selected" $in_parallel package -DskipTests \
    && mark_compiled $selected && return 0
  say "Maven could not build everything, so tests are missing here"
  record_failure build "$step_log"
}

# Writes the report of each selected module, and prints its share of lines that ran.
report_coverage() {
  for module in $selected; do rm -rf "$root/$module/target/site/jacoco"; done
  logged coverage run_maven -Pcoverage -pl "$(echo $selected | tr ' ' ,)" jacoco:report || record_failure coverage "$step_log"
  for module in $selected; do
    report=$module/target/site/jacoco
    [ ! -f "$root/$report/jacoco.csv" ] || awk -F , -v "report=$report/index.html" 'NR > 1 { missed += $8; ran += $9 }
      END { if (ran + missed) printf "coverage: %d of %d lines (%d %%) in %s\n", ran, ran + missed, 100 * ran / (ran + missed), report }' \
      "$root/$report/jacoco.csv"
  done
}

needs_jars() {
  for module in $selected; do
    case " $process_modules " in *" ${module##*/} "*) return 0 ;; esac
  done
  return 1
}

# One Maven compiles and tests, unless the tests start the packaged product.
run_selected() {
  if needs_jars; then
    build_selected
    [ -z "$shard$only_long" ] || train_for_tests
    test_modules selected "$selected"
  elif [ -n "$selected" ]; then
    if [ -n "$classes" ] && backdate_edited $selected; then
      run_surefire selected "$selected" test -Dmaven.compiler.useIncrementalCompilation=false
    else
      backdate_stale_classes
      run_surefire selected "$selected" test
    fi
    [ -s "$state/checks.failed" ] || mark_compiled $selected
  fi
  [ "$ui" = no ] || { test_page; run_page_checks; }
}

# A hundred commands that start sooner repay the training. The short tests start only a few.
train_for_tests() {
  ! has_system_tests || [ ! -f "$app_jar" ] || measure aot-cache build_cache
}

# The page is tested while Java compiles. Then three lanes keep two cores busy: the modules that run venues as processes, the
# others that wait in real time, and at low priority the checks and the computing modules.
run_everything() {
  first= computing= waiting= processes=
  for module in $selected; do
    case " $computing_modules : $process_modules " in
      *" ${module##*/} "*:*) if [ -z "$first" ]; then first=$module; else computing="$computing $module"; fi ;;
      *:*" ${module##*/} "*) processes="$processes $module" ;;
      *) waiting="$waiting $module" ;;
    esac
  done
  page_lane= computing_lane= waiting_lane=
  trap 'for lane in $page_lane $computing_lane $waiting_lane; do stop_tree "$lane"; done; exit 130' INT TERM
  [ "$ui" = no ] || test_page &
  page_lane=$!
  build_selected
  # One module runs alone, since two Mavens must not fetch the test runner at the same time.
  test_modules first "$first"
  (
    priority=$low_priority
    run_checks
    test_modules computing "$computing"
  ) &
  computing_lane=$!
  wait "$page_lane"
  (
    test_modules waiting "$waiting"
    priority=$low_priority
    [ "$ui" = no ] || run_page_checks
  ) &
  waiting_lane=$!
  train_for_tests
  test_modules processes "$processes"
  wait "$computing_lane" "$waiting_lane"
}

go_on_without_node() {
  remedy="the web page's tests need Node 20.19, or 22.12 or newer; install it, or pass --no-ui"
  [ $suite = quick ] || die 5 "$remedy"
  record_skip page-unit "$remedy"
  ui=no
}

run_tests() {
  if [ "$*" = --save-costs ]; then
    save_costs
    return
  fi
  select_tests "$@"
  need_jdk
  need_maven
  rm -rf "$scratch" "$step_logs" "$state/reports/jacoco.exec"
  mkdir -p "$step_logs" "$scratch"
  : >"$test_log"
  touch "$state/tests.begun"
  tests_begun=$(date +%s)
  : >"$state/checks.failed"
  : >"$cpu_report"
  failed=0
  [ "$ui" = no ] || offer_node || go_on_without_node
  [ -z "$chosen" ] || include_chosen
  { [ -z "$shard" ] && [ $suite != long ]; } || [ $builds_page = no ] || ! needs_jars || prepare_page
  if [ "$everything" = yes ]; then run_everything; else run_selected; fi
  rm -rf "$scratch"
  [ "$coverage" = no ] || [ -z "$selected" ] || report_coverage
  echo "the whole output is in $test_log"
  echo "repeat with CALX_SEED=$seed"
  [ ! -s "$state/checks.failed" ] || failed=1
  [ -z "$only_long" ] || long_classes yes
  summary || failed=1
  return $failed
}
