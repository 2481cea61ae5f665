Version 1
graph
[
  directed 0
  node
  [
    id 0
    name "Zürich 0"
  ]
  node
  [
    id 1
    name "Zürich 1"
  ]
  node
  [
    id 2
    name "Zürich 2"
  ]
  node
  [
    id 3
    name "Zürich 3"
  ]
  node
  [
    id 4
    name "Zürich 4"
  ]
  node
  [
    id 5
    name "Zürich 5"
  ]
  node
  [
    id 6
    name "Zürich 6"
  ]
  node
  [
    id 7
    name "Zürich 7"
  ]
  node
  [
    id 8
    name "Zürich 8"
  ]
  node
  [
    id 9
    name "Zürich 9"
  ]
  node
  [
    id 10
    name "Zürich 10"
  ]
  node
  [
    id 11
    name "Zürich 11"
  ]
  edge
  [
    source 4
    target 0
  ]
  edge
  [
    source 1
    target 0
  ]
  edge
  [
    source 5
    target 1
  ]
  edge
  [
    source 2
    target 1
  ]
  edge
  [
    source 6
    target 2
  ]
  edge
  [
    source 3
    target 2
  ]
  edge
  [
    source 7
    target 3
  ]
  edge
  [
    source 8
    target 4
  ]
  edge
  [
    source 5
    target 4
  ]
  edge
  [
    source 9
    target 5
  ]
  edge
  [
    source 6
    target 5
  ]
  edge
  [
    source 10
    target 6
  ]
  edge
  [
    source 7
    target 6
  ]
  edge
  [
    source 11
    target 7
  ]
  edge
  [
    source 9
    target 8
  ]
  edge
  [
    source 10
    target 9
  ]
  edge
  [
    source 11
    target 10
  ]
]
