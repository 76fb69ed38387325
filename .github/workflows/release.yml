name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          package-manager-cache: false
      - name: Build the package and the image, which must have the tag's version
        run: |
          version=${GITHUB_REF_NAME#v}
          docker build --tag "biolithic:$version" .
          test "$(docker run --rm "biolithic:$version" --version)" = "$version"
          mkdir release
          docker save --output "release/biolithic-$version-image.tar" "biolithic:$version"
          gzip release/*.tar
          npm pack --pack-destination release
          .ci/package "$PWD/release/biolithic-$version.tgz"
      - uses: actions/upload-artifact@v6
        with:
          name: release
          path: release

  # A job of its own, so that no dependency's install script runs with the right to write.
  publish:
    needs: [ci, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" ./* --repo "$GITHUB_REPOSITORY" --verify-tag --notes ''
        env:
          GH_TOKEN: ${{ github.token }}
