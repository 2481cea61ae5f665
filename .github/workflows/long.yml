name: long tests

on:
  schedule:
    - cron: "17 2 * * *" # every night
  workflow_dispatch:

permissions:
  contents: read

jobs:
  lab:
    name: ./lab test --long
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # the tests read the last release from git's history
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - run: ./lab test --long
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: test-logs
          path: build/test-logs

  maven:
    name: mvn verify ${{ matrix.options }}
    strategy:
      fail-fast: false
      matrix:
        options: ["", "-Pwithout-mxnet"]
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # the tests read the last release from git's history
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - name: Fetch Maven 3.10
        run: |
          pip install requests
          python toolkit/kernel/src/wheel/maven.py build/maven
          echo "$PWD"/build/maven/*/bin >>"$GITHUB_PATH"
      - run: mvn --batch-mode --no-transfer-progress verify ${{ matrix.options }}
