#!/bin/sh
# Lets this checkout write the stored files of a release: write.sh RELEASE. The release's folders must not exist yet.
# A release writes only what is new in it, by its scripts RELEASE-MODULE.jsh, and the list of its records.
set -eu
[ $# = 1 ] || { echo "usage: write.sh RELEASE" >&2; exit 2; }
scripts=$(cd "$(dirname "$0")" && pwd -P)
root=${scripts%/toolkit/core/*}
release=$1 lab=${LAB:-$root/lab}

write() { # write MODULE SCRIPT ...
  cd "$root/toolkit/$1"
  shift
  {
    echo "String release = \"$release\";"
    for name in start resumed "$@"; do cat "$scripts/$name.jsh"; done
  } | "$lab" exec -
}

grade() { # grade FOLDER [KIND]
  folder=toolkit/kernel/src/test/resources/stored/$release/$1
  shift
  cd "$root"
  python3 "$scripts/grading.py" "$lab" "$folder" "$@"
}

case $release in
  0.5.0 | 0.6.0 | 0.7.0) ;; # these wrote a file of every format, by the calls at the end
  *)
    for module in kernel peers pretrained studies; do
      [ ! -f "$scripts/$release-$module.jsh" ] || write "$module" begin "$release-$module" end
    done
    cell=$release-cell own=$release-core
    [ -f "$scripts/$cell.jsh" ] || cell=
    [ -f "$scripts/$own.jsh" ] || own=
    write core begin ${cell:+"$cell"} ${own:+"$own"} records
    exit
    ;;
esac

write core common formats 0.5.0 0.6.0-cell 0.6.0 0.7.0-cell 0.7.0 forks records
write core cell cell-files
write peers cell sites 0.5.0-peers 0.6.0-cell 0.6.0-peers
write pretrained pretrained
write studies studies
grade course
grade groups groups
grade folder folder
