# Deploys main to GitHub Pages after the checks of pull requests have passed, and a browser has opened the built site.
# A manual run skips the checks of pull requests, and gives a fork its own site without a commit.
name: publish
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
  pages: write
  id-token: write
concurrency:
  group: publish
  cancel-in-progress: true
jobs:
  # Link previews need the absolute addresses of their pictures.
  address:
    runs-on: ubuntu-24.04
    outputs:
      url: ${{ steps.pages.outputs.base_url }}
    steps:
      - id: pages
        uses: actions/configure-pages@v6
  checks:
    needs: address
    uses: ./.github/workflows/ci.yml
    with:
      host: ${{ needs.address.outputs.url }}/
      untested: ${{ github.event_name == 'workflow_dispatch' }}
  publish:
    needs: checks
    runs-on: ubuntu-24.04
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: built
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v5
