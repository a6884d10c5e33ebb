# Static analysis and the tests, for every push and pull request.
# This workflow has never run. It has only been checked with actionlint.
name: Tests

on:
  push:
  pull_request:

permissions:
  contents: read

concurrency:
  group: tests-${{ github.ref }}
  cancel-in-progress: ${{ github.ref != 'refs/heads/main' }}

jobs:
  tests:
    uses: ./.github/workflows/script.yml
    with:
      script: .ci/run
      minutes: 90
