# Tests the parts that grading.config.json lists under `ci`. Add parts there as you finish them.
# A pull request also has to pass all that its target branch requires.
name: labs
on:
  push:
    branches: [main, master] # other branches are tested in their pull requests
  pull_request:
    types: [opened, synchronize, reopened, edited] # an edit may change the target branch
  merge_group:
concurrency:
  group: ${{ github.workflow }}-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true
permissions:
  contents: read
jobs:
  labs:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    env:
      # A pull request is tested as a merge commit. Its first parent is the target, which may be newer than the event's base.sha.
      BASE: ${{ github.event_name == 'pull_request' && 'HEAD^1' || github.event.merge_group.base_sha }}
    steps:
      - uses: actions/checkout@v7
        with:
          # A merge queue may put any number of commits on its base, and the base may have an older commit of a submodule.
          fetch-depth: 0
          submodules: recursive
          persist-credentials: false
      - name: Install the copy of labs in .labs, and your packages
        run: |
          npm install --no-save --ignore-scripts --no-audit --no-fund --prefix .labs ./.labs/labs.tgz
          bash .labs/node_modules/labs-6824/templates/install-packages.sh
      - if: ${{ vars.LABS_REPOSITORY == '' }}
        uses: ./.labs/node_modules/labs-6824
        with:
          base: ${{ env.BASE }}
      # A course may name a repository of labs instead. A private one also needs the secret LABS_TOKEN.
      - if: ${{ vars.LABS_REPOSITORY != '' }}
        uses: actions/checkout@v7
        with:
          repository: ${{ vars.LABS_REPOSITORY }}
          ref: ${{ vars.LABS_REF }}
          token: ${{ secrets.LABS_TOKEN || github.token }}
          persist-credentials: false
          path: .labs/course
      - if: ${{ vars.LABS_REPOSITORY != '' }}
        uses: ./.labs/course
        with:
          base: ${{ env.BASE }}
