# Summarises JUnit XML reports. Cases are counted one by one, since a suite's own sum leaves some out.
# Environment: EXPECTED_SKIPS, one regular expression a line; CHECKS, the lines of failed checks. Variable: ci.

function plain(text) {
  gsub(/&#10;/, " ", text); gsub(/&quot;/, "\"", text); gsub(/&apos;/, "\047", text)
  gsub(/&lt;/, "<", text); gsub(/&gt;/, ">", text); gsub(/&amp;/, "\\&", text)
  return text
}

function attribute(name) {
  if (!match($0, " " name "=\"[^\"]*\"")) return ""
  return plain(substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4))
}

# The reason is an attribute or, for a failed assumption, the message of the exception in the element's text.
function skip_reason(  reason) {
  reason = attribute("message")
  if (reason == "" && match($0, /(Exception|Error): /)) reason = substr($0, RSTART + RLENGTH)
  sub(/^Assumption failed: /, "", reason)
  return reason == "" ? "no reason given" : reason
}

function is_expected(reason,  patterns, i) {
  for (i = split(ENVIRON["EXPECTED_SKIPS"], patterns, "\n"); i > 0; i--)
    if (patterns[i] != "" && reason ~ patterns[i]) return 1
  return 0
}

function print_slowest(  shown, name, slowest) {
  for (shown = 0; shown < 20; shown++) {
    slowest = ""
    for (name in seconds) if (slowest == "" || seconds[name] > seconds[slowest]) slowest = name
    if (slowest == "") return
    if (!shown) print "slowest classes:"
    printf "%8.1f s  %s\n", seconds[slowest], slowest
    delete seconds[slowest]
  }
}

/<testsuite / { time = attribute("time"); gsub(/,/, "", time); seconds[attribute("name")] += time }
/^ *<testcase / { cases++; case_name = attribute("classname") ": " attribute("name"); failed = 0 }
/^ *<(failure|error)[ >]/ && !failed { failed = 1; failures++; failure_lines = failure_lines "failed: " case_name "\n" }
/^ *<skipped/ {
  skipped++
  reason = skip_reason()
  skip_lines = skip_lines "skipped: " case_name ": " reason "\n"
  if (ci == "true" && !is_expected(reason)) {
    unexpected++
    failure_lines = failure_lines "failed: unexpected skip (see .ci/expected-skips): " case_name "\n"
  }
}

END {
  print_slowest()
  printf "%s", skip_lines
  if (ENVIRON["CHECKS"] != "") print ENVIRON["CHECKS"]
  printf "%s", failure_lines
  if (skipped > unexpected) printf "%d skipped\n", skipped - unexpected
  printf "%d passed, %d failed\n", cases - failures - skipped, failures + unexpected
  exit failures + unexpected > 0
}
