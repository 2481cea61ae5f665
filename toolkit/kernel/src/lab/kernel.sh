# The kernel as Jupyter and Java look for it, and its place in the user's own Jupyter; read by ./lab, whose words it uses.
# shellcheck shell=sh disable=SC2154  # root, build, archive, java and others are set there

quoted() { printf '"%s"' "$(printf '%s' "$1" | sed 's/[\\"]/\\&/g')"; } # for JSON and Java's argument files

jars() { # every jar by its name, in order: an archive of loaded classes knows no other class path
  set --
  for module in $(modules); do
    [ "$module" = spark ] || set -- "$@" "$build/lib/$(artifact "$module").jar" # Spark's is loaded beside a notebook's Spark
    lib=$(libraries_of "$module")
    [ -z "$lib" ] || set -- "$@" "$lib"/*.jar
  done
  ls "$@"
}

java_options() { # java_options FROM TO: java.args has one option per line, after the oldest Java that knows it
  awk -v from="$1" -v to="$2" 'from <= $1 && $1 <= to { print $2 }' "$root/toolkit/kernel/src/lab/java.args"
}

build_arguments() { # those for every JDK and cache
  java_options "$oldest_java" "$oldest_java"
  printf '%s %s\n' -cp "$(quoted "$(jars | paste -s -d : -)")"
}

settings_arguments() { # those for this JDK and this cache
  java_options $((oldest_java + 1)) "$java_version"
  printf '%s\n' "$(quoted "-Djna.tmpdir=$DJL_CACHE_DIR/jna")"
}

# Models' arrays of megabytes come and go in every round. The system's own allocator hands them back at once and gets fresh
# pages for the next ones; jemalloc, where it is installed, keeps them for two seconds. What it gives back it unmaps: Linux
# would fill gaps in memory that was promised huge pages with pages that nobody asked for, more of them from minute to minute.

find_allocator() { # sets allocator, empty where there is none or something else is loaded first
  allocator=
  [ -z "${LD_PRELOAD:-}" ] || return 0
  found=$(PATH=$PATH:/sbin:/usr/sbin ldconfig -p 2>/dev/null | grep -i "libjemalloc\.so\.2 (.*$(uname -m | tr _ -)" | sed -n '1s/.* => //p')
  for library in "$build/conda/lib/libjemalloc.so.2" "$build"/jemalloc/usr/lib/*/libjemalloc.so.2 "$found"; do
    case $library in *[[:space:]:]*) continue ;; esac # it would be taken for two
    [ ! -e "$library" ] || { allocator=$library; return 0; }
  done
}

load_allocator() { # where apt-get can fetch it; nothing is installed, and lists of packages that are missing stay in build/
  find_allocator
  [ -z "$allocator${LD_PRELOAD:-}" ] && has apt-get && has dpkg-deb || return 0
  say "loading jemalloc"
  (
    mkdir -p "$build/jemalloc/lists/partial" "$build/jemalloc/cache" && cd "$build/jemalloc" || exit
    apt-get download libjemalloc2 || {
      set -- -o Dir::State::lists="$build/jemalloc/lists" -o Dir::Cache="$build/jemalloc/cache"
      apt-get "$@" update && apt-get "$@" download libjemalloc2
    }
    for package in libjemalloc2_*.deb; do dpkg-deb -x "$package" .; done
    rm -rf lists cache ./*.deb
  ) </dev/null >"$build/jemalloc.log" 2>&1 || say "without jemalloc long runs take more memory; $build/jemalloc.log says what went wrong"
}

allocator_settings='oversize_threshold:0,thp:always,retain:false,dirty_decay_ms:2000,background_thread:true'

with_allocator() { # for the Java that this script starts
  find_allocator
  [ -z "$allocator" ] || export LD_PRELOAD="$allocator" MALLOC_CONF="${MALLOC_CONF:-$allocator_settings}"
}

kernel_json() { # kernel_json NAME COMMAND [VARIABLE]: words in quotes, separated by commas; "NAME": "VALUE",
  cat <<END
{
  "argv": [$2, "{connection_file}"],
  "display_name": "$1",
  "language": "java",
  "interrupt_mode": "message",
  "metadata": {"python_path": [$(quoted "$root/toolkit/kernel/src/wheel")]},
  "env": {${3:+
    $3}
    "OPT_OUT_TRACKING": "true",$(find_allocator; [ -z "$allocator" ] ||
    printf '\n    "LD_PRELOAD": %s,\n    "MALLOC_CONF": %s,' "$(quoted "$allocator")" "$(quoted "$allocator_settings")")
    "XDG_CACHE_HOME": $(quoted "$XDG_CACHE_HOME"),
    "DJL_CACHE_DIR": $(quoted "$DJL_CACHE_DIR"),
    "GRAPEVINE_DATASETS": $(quoted "$GRAPEVINE_DATASETS")
  }
}
END
}

# An archive of the classes that a start needs, which Java maps into memory instead of loading them one by one. It is made
# once for a build and a JDK. Java looks whether it fits; if not, or without it, the kernel starts all the same, only later.

first_cell='Experiment.ring(8).dirichlet(0.1).klAdam().run(1);'

archive_key() { echo "$java_build"; java_options $((oldest_java + 1)) "$java_version"; build_arguments; echo "$first_cell"; }

archived() { # is there an archive, or was it tried, for this JDK and these jars?
  [ "$(cat "$archive.key" 2>/dev/null)" = "$(archive_key)" ] &&
    [ -z "$(jars | while IFS= read -r jar; do find "$jar" -newer "$archive.key"; done)" ]
}

record_classes() {
  [ -z "$quick_start" ] || [ -e "$archive.key" ] || return 0 # the first archive costs more than one start gains
  archived || [ ! -w "$build" ] && return
  lock
  archived || record
  unlock
}

rehearse() { "$java" "@$archive.args" grapevine.kernel.Rehearsal "$first_cell" </dev/null >"$archive.log" 2>&1 && [ -s "$archive.new" ]; }

record() {
  rm -f "$archive" "$archive.new"
  archive_key >"$archive.key.new"
  { settings_arguments; build_arguments; quoted "-XX:ArchiveClassesAtExit=$archive.new"; } >"$archive.args"
  # The archive serves all terminals, so it is made without the options of this one, unless Java does not run without them.
  if (unset JDK_JAVA_OPTIONS JAVA_TOOL_OPTIONS _JAVA_OPTIONS; rehearse) || rehearse; then
    mv -f "$archive.new" "$archive"
  else
    say "kernels will start more slowly: Java could not record its classes, see $archive.log"
  fi
  mv -f "$archive.key.new" "$archive.key"
}

archive_arguments() { # quiet about an archive that does not fit; -Xlog:cds=off would be refused by a Java without that word
  [ ! -e "$archive" ] || cat <<END
$(quoted "-XX:SharedArchiveFile=$archive")
-Xshare:auto
-Xlog:disable
-Xlog:gc*=warning,os*=warning:stderr
END
}

prepare() { # prepare TOOL ...: the tools, the build, and the kernel as Jupyter and Java look for it
  need java "$@"
  build
  record_classes
  share_libraries
  share_user_cache
  write_kernels
  export JUPYTER_PATH="$settings${JUPYTER_PATH:+:$JUPYTER_PATH}"
}

# Jupyter and Java read their files anew for each kernel. So every choice of JDK, cache, data folder and allocator has a
# folder of its own, which commands with other settings leave alone. All share the class path, and so follow a new build.

write_kernels() { # sets settings, that folder, and common_arguments, the file that all share
  settings=$own/settings/$({ kernel_json '' "$java"; echo "$java_version"; } | cksum | tr -c '0-9\n' -)
  # A kernel that ./lab install gave an older Java misses its file, and so asks to be installed again.
  common_arguments=$own/settings/java-$oldest_java.args
  for file in "$own"/settings/java*.args; do [ "$file" = "$common_arguments" ] || rm -f "$file"; done
  spec=$settings/kernels/grapevine # the name that notebooks ask for
  mkdir -p "$spec"
  { build_arguments; archive_arguments; } | write "$common_arguments"
  settings_arguments | write "$settings/java.args"
  kernel_json "Grapevine (Java)" \
    "$(quoted "$java"), $(quoted "@$settings/java.args"), $(quoted "@$common_arguments"), \"grapevine.kernel.Main\"" | write "$spec/kernel.json"
  stock_kernel
  copy_latest_settings
  mkdir -p "$settings/nbconvert/templates/script" # JupyterLab's export as a script
  write "$settings/nbconvert/templates/script/script.j2" <"$root/toolkit/kernel/src/wheel/grapevine_kernel/script.j2"
  write "$settings/kernels/grapevine/logo-svg.svg" <"$root/toolkit/kernel/src/wheel/kernelspec/logo-svg.svg"
  mkdir -p "$settings/labextensions/grapevine/static"
  for file in package.json static/outputs.js; do
    write "$settings/labextensions/grapevine/$file" <"$root/toolkit/kernel/src/wheel/labextension/$file"
  done
}

copy_latest_settings() { # to fixed places, for scripts and for JUPYTER_PATH=build/jupyter
  cat "$settings/java.args" "$common_arguments" | write "$own/java.args"
  for kernel in "$settings"/kernels/*; do
    mkdir -p "$own/jupyter/kernels/${kernel##*/}"
    write "$own/jupyter/kernels/${kernel##*/}/kernel.json" <"$kernel/kernel.json"
  done
}

share_libraries() { # native ones, which engines unpack at their first start, into folders that are closed to others
  if [ "$own" = "$build" ]; then
    chmod a+rx "$build"/djl/*/*/ 2>/dev/null || :
  elif [ -z "${GRAPEVINE_CACHE:-}" ]; then
    for unpacked in "$build"/djl/*/*/ "$build/djl/digits"; do # the cached digits are shared, too
      link=$own${unpacked#"$build"} link=${link%/}
      [ -e "$link" ] || [ ! -r "$unpacked" ] || { mkdir -p "${link%/*}" && ln -s "$unpacked" "$link"; }
    done
  fi
}

# The user's own cache may hold models and features from Python, from an installation by pip or from a Java program. Links
# make them a part of our cache, so that they are not downloaded or computed again.

share_user_cache() {
  [ "$user_cache" != "$XDG_CACHE_HOME" ] || return 0
  link_missing huggingface token
  link_missing huggingface/hub 'models--*'
  link_missing grapevine/features '*.features'
  link_missing grapevine/reproductions '*'
}

link_missing() { # link_missing FOLDER PATTERN: a folder that both caches have is merged
  for ours in "$XDG_CACHE_HOME/$1"/$2; do # a job may run on a machine that does not see the user's cache
    [ -e "$ours" ] || [ -n "$keep_dead_links" ] || [ ! -L "$ours" ] || rm -f "$ours"
  done
  for theirs in "$user_cache/$1"/$2; do
    ours=$XDG_CACHE_HOME/$1/${theirs##*/}
    case $theirs in *.incomplete | *.part) continue ;; esac
    if [ -L "$ours" ] || [ ! -e "$theirs" ]; then
      continue
    elif [ ! -e "$ours" ]; then
      mkdir -p "${ours%/*}"
      ln -sn "$theirs" "$ours" 2>/dev/null || [ -e "$ours" ] || say "$theirs could not be linked into ${ours%/*}"
    fi
  done
  for ours in "$XDG_CACHE_HOME/$1"/$2; do
    [ -L "$ours" ] || [ ! -d "$ours" ] || link_missing "$1/${ours##*/}" '*'
  done
}

stock_kernel() { # JJava as pip brings it, with the toolkit on its class path; notebooks that ask for "java" find it
  jjava=$build/python/share/jupyter/kernels/java/jjava.jar spec=$settings/kernels/java
  [ -e "$jjava" ] || return 0
  mkdir -p "$spec"
  kernel_json "Java (JJava)" "$(quoted "$java"), \"--add-opens\", \"jdk.jshell/jdk.jshell=ALL-UNNAMED\", \"-Dai.djl.offline=true\",
    \"--add-exports\", \"java.base/jdk.internal.module=ALL-UNNAMED\", \"--enable-native-access=ALL-UNNAMED\",
    \"-Dorg.slf4j.simpleLogger.defaultLogLevel=warn\", \"-jar\", $(quoted "$jjava")" \
    "\"JJAVA_CLASSPATH\": $(quoted "$build/lib/grapevine.jar:$build/lib/grapevine-pretrained.jar:$build/lib/grapevine-studies.jar:$build/lib/grapevine-peers.jar:$root/toolkit/core/target/lib/*.jar:$root/toolkit/pretrained/target/lib/*.jar:$root/toolkit/kernel/target/lib/slf4j-simple-*.jar")," |
    write "$spec/kernel.json"
}

# ---- the kernel in the user's own Jupyter

installed_kernel() { # installed_kernel --user|--sys-prefix NAME: its folder there, if Jupyter has it
  case $1 in
    --user) hidden=$("$jupyter" --data-dir)/kernels/$2 && [ ! -e "$hidden" ] || echo "$hidden" ;;
    *) PYTHONNOUSERSITE=1 JUPYTER_DATA_DIR=$own/private/none JUPYTER_PATH='' "$jupyter" kernelspec list 2>/dev/null | sed -n "s/^ *$2  *//p" ;;
  esac
}

own_jupyter() { # own_jupyter COMMAND OPTION: sets jupyter to the one whose kernels are meant
  case $2 in
    --user) need jupyter ;; # all have the same folder
    --sys-prefix) jupyter=$(command -v jupyter) || die "$1 --sys-prefix needs a Jupyter of your own on the PATH, got none; leave out the option" ;;
    *) die "$1 knows --user and --sys-prefix, got $2" ;;
  esac
}

start_script() { # what Jupyter starts: it says what is wrong when this folder was moved or Java is gone
  cat <<END
#!/bin/sh
# Starts Grapevine's kernel; written by ./lab install. The build behind it may change, this script need not.
for needed in $(shell_quoted "$java") $(shell_quoted "$common_arguments"); do
  [ -e "\$needed" ] || {
    echo "Grapevine's kernel needs \$needed, which is gone; run ./lab install again in the folder of Grapevine" >&2
    exit 1
  }
done
exec $(shell_quoted "$java") "@\$(dirname "\$0")/java.args" $(shell_quoted "@$common_arguments") grapevine.kernel.Main "\$1"
END
}

shell_quoted() { printf "'%s'" "$(printf '%s' "$1" | sed "s/'/'\\\\''/g")"; }

install_kernel() {
  place=${1:---user}
  own_jupyter install "$place"
  prepare
  make_tmp
  mkdir "$tmp/grapevine"
  start_script >"$tmp/grapevine/start.sh"
  kernel_json "Grapevine (Java)" '"sh", "{resource_dir}/start.sh"' >"$tmp/grapevine/kernel.json"
  cp "$settings/java.args" "$root/toolkit/kernel/src/wheel/kernelspec/logo-svg.svg" "$tmp/grapevine"
  "$jupyter" kernelspec install "$place" --replace --name=grapevine "$tmp/grapevine"
}

# ---- the kernel for other machines

wheel() { # wheel [--with-engines]: a file for pip, with everything but Java
  case ${1:-} in '' | --with-engines) ;; *) die "wheel knows --with-engines, got $1" ;; esac
  prepare jupyter
  GRAPEVINE_WHEEL_JARS=$(jars && ls "$build"/lib/*.jar) GRAPEVINE_WHEEL_ENGINES=${1:-} \
    "$interpreter" -m pip wheel -q --no-deps --no-build-isolation --wheel-dir "$own/wheel" "$root"
  find "$own/wheel" -name '*.whl' ! -name "*-$(version)-*" -exec rm {} + # pip install *.whl refuses two versions
  ls "$own"/wheel/*.whl
}

uninstall_kernel() {
  place=${1:---user}
  own_jupyter uninstall "$place"
  installed=$(installed_kernel "$place" grapevine)
  earlier=$(installed_kernel "$place" java) # the name in release 42a593e, which other kernels use too
  [ -n "$earlier" ] && grep -qs grapevine.kernel.Main "$earlier/start.sh" || earlier=
  [ -n "$installed$earlier" ] || die "Grapevine's kernel is not installed with $place"
  for folder in "$installed" "$earlier"; do
    [ -n "$folder" ] || continue
    rm -rf "$folder"
    say "removed $folder"
  done
}
