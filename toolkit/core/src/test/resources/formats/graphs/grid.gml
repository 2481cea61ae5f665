graph [
  node [
    id 0
    label "Z&#252;rich 0"
  ]
  node [
    id 1
    label "Z&#252;rich 1"
  ]
  node [
    id 2
    label "Z&#252;rich 2"
  ]
  node [
    id 3
    label "Z&#252;rich 3"
  ]
  node [
    id 4
    label "Z&#252;rich 4"
  ]
  node [
    id 5
    label "Z&#252;rich 5"
  ]
  node [
    id 6
    label "Z&#252;rich 6"
  ]
  node [
    id 7
    label "Z&#252;rich 7"
  ]
  node [
    id 8
    label "Z&#252;rich 8"
  ]
  node [
    id 9
    label "Z&#252;rich 9"
  ]
  node [
    id 10
    label "Z&#252;rich 10"
  ]
  node [
    id 11
    label "Z&#252;rich 11"
  ]
  edge [
    source 0
    target 4
  ]
  edge [
    source 0
    target 1
  ]
  edge [
    source 1
    target 5
  ]
  edge [
    source 1
    target 2
  ]
  edge [
    source 2
    target 6
  ]
  edge [
    source 2
    target 3
  ]
  edge [
    source 3
    target 7
  ]
  edge [
    source 4
    target 8
  ]
  edge [
    source 4
    target 5
  ]
  edge [
    source 5
    target 9
  ]
  edge [
    source 5
    target 6
  ]
  edge [
    source 6
    target 10
  ]
  edge [
    source 6
    target 7
  ]
  edge [
    source 7
    target 11
  ]
  edge [
    source 8
    target 9
  ]
  edge [
    source 9
    target 10
  ]
  edge [
    source 10
    target 11
  ]
]
