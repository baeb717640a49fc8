# Publishes the course with GitHub Pages. In the settings of the repository, the source of Pages must be GitHub Actions.
name: pages

on:
  push:
    branches: [main]
    paths: ['**/src/main/**', '**/pom.xml', '.github/workflows/pages.yml', '.github/workflows/site.yml']
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages
  cancel-in-progress: true

jobs:
  site:
    uses: ./.github/workflows/site.yml

  publish:
    needs: site
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: site
      - run: unzip -q sandstore-site.zip
      - uses: actions/upload-pages-artifact@v5
        with:
          path: sandstore-site
      - id: deployment
        uses: actions/deploy-pages@v5
