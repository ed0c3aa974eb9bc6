# shellcheck shell=sh disable=SC2034,SC2046,SC2086,SC2154 # variables of the launcher; lists are split at spaces
# Runs every test and counts.

has_chromium() {
  for browser in "${CHROMIUM:-chromium}" chromium-browser google-chrome google-chrome-stable; do
    CHROMIUM=$(command -v "$browser") && export CHROMIUM && return 0
  done
  return 1
}

need_chromium() {
  has_chromium && return 0
  if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null 2>&1; then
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
      "--outputFile.junit=$state/reports/ui-$script.xml") || failed=1
  done
}

# What a tool can see without running anything, a line each: `check NAME COMMAND...`. All of them run, and the summary names what failed.
run_checks() {
  check format run_maven -q spotless:check
  [ ! -x "$root/.ci/lint" ] || check lint env "JAVA_HOME=$jdk" "$root/.ci/lint"
}

run_page_checks() {
  check page-lint npm --prefix "$root/ui" run lint
  check page-types npm --prefix "$root/ui" run typecheck
}

check() {
  name=$1
  shift
  say "checking: $name"
  "$@" || echo "failed: check: $name" >>"$state/checks.failed"
}

# Names the failed tests and sums: "N passed, N failed". Cases are counted one by one, since a suite's own sum leaves some out.
# Returns 1 if any failed.
summary() {
  find "$root" \( -path '*/node_modules' -o -path '*/.git' \) -prune -o \
    \( -path '*/surefire-reports/TEST-*.xml' -o -path "$state/reports/*.xml" \) -newer "$state/tests.begun" -exec cat {} + \
    | awk '
      function attribute(name,  text) {
        if (!match($0, " " name "=\"[^\"]*\"")) return ""
        text = substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4)
        gsub(/&#10;/, " ", text); gsub(/&quot;/, "\"", text); gsub(/&apos;/, "\047", text)
        gsub(/&lt;/, "<", text); gsub(/&gt;/, ">", text); gsub(/&amp;/, "\\&", text)
        return text
      }
      /^ *<testcase / { cases++; case_name = attribute("classname") ": " attribute("name"); failed = 0 }
      /^ *<(failure|error)[ >]/ && !failed { failed = 1; failures++; print "failed: " case_name }
      /^ *<skipped/ { skipped++ }
      END {
        if (skipped) printf "%d skipped\n", skipped
        printf "%d passed, %d failed\n", cases - failures - skipped, failures
        exit failures > 0
      }'
}

run_tests() {
  ui=yes
  for argument in "$@"; do
    case $argument in
      --no-ui) ui=no ;;
      *) die 2 "test knows --no-ui only, not '$argument'" ;;
    esac
  done
  need_jdk
  need_maven
  mkdir -p "$state/reports"
  [ -f "$root/ui/package.json" ] || ui=no
  if [ $ui = yes ]; then
    has_node || die 5 "the web page's tests need Node 20.19 or newer; install it, or pass --no-ui"
    prepare_page &
    page_build=$!
  fi
  touch "$state/tests.begun"
  failed=0
  : >"$state/checks.failed"
  # A failed test does not fail its module, since Maven would leave out the modules above it: the reports tell of it.
  run_maven --fail-at-end -Dmaven.test.failure.ignore=true ${CALX_SEED:+"-Dcalx.seed=$CALX_SEED"} verify \
    || { failed=1 && say "Maven could not build everything, so tests are missing here; its output says why"; }
  if [ $ui = yes ] && ! { wait "$page_build" && has_chromium; }; then
    say "the web page is not tested; what came before says why"
    ui=no
    failed=1
  fi
  # Beside the browser's tests, which leave a core idle, and not beside Maven's: two Mavens may fetch the same library at once.
  run_checks >"$state/checks.log" 2>&1 &
  checks=$!
  [ $ui = no ] || { run_ui_tests; run_page_checks; }
  wait "$checks"
  cat "$state/checks.log"
  # Maven leaves its last line unfinished when it writes to a file.
  echo
  cat "$state/checks.failed"
  [ ! -s "$state/checks.failed" ] || failed=1
  summary || failed=1
  return $failed
}
