# Publishes the npm package when a version's tag is pushed. In npm's settings of the package, this workflow must be its
# trusted publisher, and be allowed to run `npm publish`. The site is published from main, see site.yml.
# CONTRIBUTING.md has the steps of a release.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  checks:
    uses: ./.github/workflows/checks.yml

  package:
    needs: checks
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
      - uses: actions/setup-node@53b83947a5a98c8d113130e565377fae1a50d02f # v6.3.0
        with:
          node-version-file: .nvmrc
      # Publishing runs the `prepare` script, which builds the package.
      - run: npm ci --ignore-scripts
      - run: test "v$(node -p "require('./package.json').version")" = "$GITHUB_REF_NAME"
      # Provenance needs the repository's address, which the sources don't know.
      - run: npm pkg set repository.type=git "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      - run: npm publish --provenance --access public
