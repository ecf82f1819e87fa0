# GitHub hosts this runner, which is newer than actionlint's list of labels.
self-hosted-runner:
  labels: [ubuntu-26.04]
