# shellcheck shell=sh disable=SC2034,SC2046,SC2086,SC2154 # variables of the launcher; lists are split at spaces
# Runs the tests and counts.

has_chromium() {
  for browser in "${CHROMIUM:-chromium}" chromium-browser google-chrome google-chrome-stable; do
    CHROMIUM=$(command -v "$browser") && export CHROMIUM && return 0
  done
  return 1
}

can_install_chromium() { [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null 2>&1; }

need_chromium() {
  has_chromium && return 0
  if can_install_chromium; then
    say "installing Chromium for the web page's tests"
    { apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends chromium fonts-dejavu-core; } \
      >"$state/apt.log" 2>&1 && has_chromium && return 0
    die 5 "Chromium could not be installed (output in $state/apt.log); install it, or pass --no-ui"
  fi
  die 5 "the web page's tests need Chromium; install the package 'chromium', or pass --no-ui"
}

# The browser and the page come from other servers than the libraries of Java do, so they come at the same time.
prepare_page() {
  need_chromium
  with_lock build_ui || die 1 "the web page could not be built"
}

run_ui_tests() {
  for script in test e2e; do
    grep -q "\"$script\":" "$root/ui/package.json" || continue
    say "web page: npm run $script"
    (cd "$root/ui" && npm run "$script" -- --reporter=default --reporter=junit \
      "--outputFile.junit=$state/reports/ui-$script.xml") || echo "failed: web page: npm run $script" >>"$state/checks.failed"
  done
}

# What a tool can see without running anything, a line each: `check NAME COMMAND...`. All of them run, and the summary names what failed.
run_checks() {
  check format run_maven -q spotless:check
  [ ! -x "$root/.ci/lint" ] || check lint $priority env "JAVA_HOME=$jdk" "$root/.ci/lint"
}

run_page_checks() {
  check page-lint $priority npm --prefix "$root/ui" run lint
  check page-types $priority npm --prefix "$root/ui" run typecheck
  check sdk-lint $priority npm --prefix "$root/ui" run lint:sdk
}

check() {
  name=$1
  shift
  say "checking: $name"
  "$@" || echo "failed: check: $name" >>"$state/checks.failed"
}

# Prints the slowest classes, the skips, the failures and "N passed, N failed". Returns 1 if a test failed, or in CI if a skip
# is not in .ci/expected-skips.
summary() {
  find "$root" \( -path '*/node_modules' -o -path '*/.git' \) -prune -o \
    \( -path '*/surefire-reports/TEST-*.xml' -o -path "$state/reports/*.xml" \) -newer "$state/tests.begun" -exec cat {} + \
    | EXPECTED_SKIPS=$(expected_skips) CHECKS=$(cat "$state/checks.failed") awk -v "ci=${CI:-}" -v "named=$classes" -f "$root/packaging/launcher/summary.awk"
}

expected_skips() {
  grep -sv '^#' "$root/.ci/expected-skips"
  [ "$ui" = yes ] || echo "the page|chromium"
}

# Tests of these modules only compute: none waits for a process, a socket or a deadline. They run at low priority beside the
# others, on the cores that those leave idle while they wait.
computing_modules='model table margin core view index pricing risk files fleet finance contracts convert operations lab'
low_priority='nice -n 5'

# Runs Maven for some modules: `maven_for NAME MODULES ARGUMENT...`. The modules below them take part without their tests.
maven_for() {
  selection=$state/selection/$1
  list=$2
  shift 2
  rm -rf "$selection"
  for module in $list; do mkdir -p "$selection$root/$module"; done
  run_maven --fail-at-end "-Dcalx.selection=$selection" -pl "$(echo $list | tr ' ' ,)" -am "$@"
}

# Runs tests that are built: `test_modules NAME MODULES`. It writes no class, so that two can run at once. A failed test does not
# fail its module, since Maven would leave out the modules above it: the reports show it.
test_modules() {
  [ -z "$2" ] || maven_for "$1" "$2" compile surefire:test -Dmaven.main.skip -Dmaven.resources.skip -Dexec.skip \
    -Dmaven.test.failure.ignore=true $options || echo "failed: Maven could not run the tests of: $2" >>"$state/checks.failed"
}

build_selected() {
  mark_stale_modules
  maven_for build "$selected" package -DskipTests && return 0
  say "Maven could not build everything, so tests are missing here; its output says why"
  failed=1
}

test_page() {
  if (prepare_page) && has_chromium; then
    run_ui_tests
  else
    echo "failed: the web page is not tested; what came before says why" >>"$state/checks.failed"
  fi
}

run_selected() {
  [ -z "$selected" ] || { build_selected; test_modules selected "$selected"; }
  [ "$ui" = no ] || { test_page; run_page_checks; }
}

# Ends a process with everything that it started. Background jobs of a script do not see Ctrl-C.
stop_tree() {
  set -- "$1" $(pgrep -P "$1" 2>/dev/null)
  kill "$1" 2>/dev/null
  shift
  for child in "$@"; do stop_tree "$child"; done
}

# Two lanes keep two cores busy. Tests that wait in real time run in one: the page's, then the servers'. The other builds, then
# runs the checks and the computing modules.
run_everything() {
  first= computing= waiting=
  for module in $selected; do
    case " $computing_modules " in
      *" ${module##*/} "*) if [ -z "$first" ]; then first=$module; else computing="$computing $module"; fi ;;
      *) waiting="$waiting $module" ;;
    esac
  done
  page_lane= computing_lane=
  trap 'for lane in $page_lane $computing_lane; do stop_tree "$lane"; done; exit 130' INT TERM
  : >"$state/page.log"
  [ "$ui" = no ] || test_page >"$state/page.log" 2>&1 &
  page_lane=$!
  build_selected
  # One module runs alone, since two Mavens must not fetch the test runner at the same time.
  test_modules first "$first"
  (
    priority=$low_priority
    run_checks
    test_modules computing "$computing"
  ) >"$state/computing.log" 2>&1 &
  computing_lane=$!
  wait "$page_lane"
  cat "$state/page.log"
  (
    priority=$low_priority
    [ "$ui" = no ] || run_page_checks
  ) >"$state/page.log" 2>&1 &
  page_lane=$!
  test_modules waiting "$waiting"
  wait "$computing_lane" "$page_lane"
  cat "$state/computing.log" "$state/page.log"
}

run_tests() {
  select_tests "$@"
  need_jdk
  need_maven
  [ "$ui" = no ] || has_node || die 5 "the web page's tests need Node 20.19 or newer; install it, or pass --no-ui"
  [ "$ui" = no ] || has_chromium || can_install_chromium || need_chromium
  mkdir -p "$state/reports"
  touch "$state/tests.begun"
  : >"$state/checks.failed"
  failed=0
  if [ "$everything" = yes ]; then run_everything; else run_selected; fi
  # Maven leaves its last line unfinished when it writes to a file.
  echo
  [ "$long" = no ] || echo "repeat with CALX_SEED=$seed"
  [ ! -s "$state/checks.failed" ] || failed=1
  summary || failed=1
  return $failed
}
