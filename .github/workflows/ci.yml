name: CI

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  # The weekly run, and one started by hand, take the long tests and new random cases.
  LONG: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    # .ci/run installs Debian's packages as root, and the provider's tests need namespaces and mounts.
    container:
      image: node:22-bookworm
      options: --privileged --cgroupns=host --init --shm-size 2g
    steps:
      - uses: actions/checkout@v5
        with:
          # The long upgrade tests build earlier releases.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - uses: mamba-org/setup-micromamba@v3
      - name: Prepare the container
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          # Ubuntu's kernel otherwise denies tenants their user namespaces, and the sandbox's tests would be skipped.
          echo 0 >/proc/sys/kernel/apparmor_restrict_unprivileged_userns
          apt-get update
          apt-get install -y --no-install-recommends libxml2-utils maven python3-venv
      - name: Test
        if: env.LONG == 'false'
        run: .ci/run --shard ${{ matrix.shard }}/${{ strategy.job-total }}
      - name: Run the long tests
        if: env.LONG == 'true'
        run: .ci/run --long --shard ${{ matrix.shard }}/${{ strategy.job-total }}
        env:
          CALX_SEED: ${{ github.run_number }}
          # Some long tests need hardware or tools that a runner lacks, so a skip is reported and fails nothing.
          CI: ''
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: logs-${{ matrix.shard }}
          include-hidden-files: true
          path: |
            .build/test.log
            .build/reports

  demo:
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-15, ubuntu-24.04-arm]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - name: Start the demo and fetch its page
        run: |
          ./calx demo &
          curl -fsS --retry 120 --retry-delay 10 --retry-all-errors -o page.html http://127.0.0.1:8080/
          grep -q '/assets/' page.html
          kill $!

  demo-in-wsl:
    runs-on: windows-2025
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: Vampire/setup-wsl@v6
        with:
          distribution: Ubuntu-24.04
          wsl-version: 2
          additional-packages: ca-certificates curl unzip
      - name: Start the demo and fetch its page
        shell: wsl-bash {0}
        # These are the files that Git for Windows has written. A build on Windows' own disk would be many times slower.
        run: |
          cp -R . ~/calx
          cd ~/calx
          CALX_FETCH=yes ./calx demo &
          curl -fsS --retry 180 --retry-delay 10 --retry-all-errors -o page.html http://127.0.0.1:8080/
          grep -q '/assets/' page.html
          kill $!

  package:
    if: github.event_name == 'push' && github.ref_type == 'tag'
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - name: Check that the tag names the version
        run: test "$(./calx --version)" = "calx ${GITHUB_REF_NAME#v}"
      - run: ./calx package
      - name: Write the libraries' Maven repository
        run: >-
          ./mvnw -B -Pproduct,libraries deploy -am -pl :sdk,:risk-models,:index,:service,:maker
          "-DaltDeploymentRepository=release::file:$PWD/target/maven"
      - uses: actions/upload-artifact@v6
        with:
          name: calx-${{ github.ref_name }}
          if-no-files-found: error
          path: |
            target/*.tar.gz
            target/*.deb
            target/maven
