name: Bug report
description: Something is wrong, or a sentence is false.
body:
  - type: input
    id: link
    attributes:
      label: Link to the run
      description: Pause where it goes wrong, and copy the link under Share. It replays the same run for us.
  - type: textarea
    id: steps
    attributes:
      label: What did you do, and what happened?
      description: For the command line, paste the command and its output. Leave out students' names and work.
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What did you expect?
  - type: input
    id: version
    attributes:
      label: Version, browser and system
