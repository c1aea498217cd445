# SPDX-License-Identifier: GPL-3.0-or-later
name: Bug report
description: Report a crash, a false sentence, or a difference from ZooKeeper. You can write in English or Chinese.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: >-
        Go to the moment of the problem, and choose *Help › Copy details for a bug report*. That copies the version,
        the system and the share code. To report a security problem, follow SECURITY.md instead.
  - type: textarea
    id: version
    attributes:
      label: Version and system
      description: Paste the copied details, or the output of `zab --version` and the name of your system.
      render: text
    validations:
      required: true
  - type: textarea
    id: run
    attributes:
      label: Share code
      description: >-
        Skip this if the details above contain one. A share code holds every action and znode of your run, and this
        report is public. Without a code, paste the `.lab` file or the command line.
      render: text
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
      description: If real ZooKeeper behaves differently, name its version.
    validations:
      required: true
