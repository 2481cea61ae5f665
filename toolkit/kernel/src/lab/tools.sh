# The tools: a JDK, Maven, JupyterLab and a browser, each found or set up inside build/; read by ./lab, whose words it uses.
# shellcheck shell=sh disable=SC2034,SC2154  # root and build are set there, java, jupyter and others are used there

oldest_java=25 oldest_python=3.15

need() { # need TOOL ...: finds these tools or sets them up, asking one source after the other
  for source in use_own from_pip from_conda from_pip from_apt from_pip; do
    "$source" || continue
    find_all "$@" && return
    case $missing in *jupyter* | *nbconvert*) need_owner "Jupyter has to be set up" ;; esac
  done
  how_to_install
}

find_all() { # sets missing
  missing=
  for tool; do "find_$tool" || missing="$missing $tool"; done
  [ -z "$missing" ]
}

use_own() { # what was set up here comes before what the machine has, unless it is too old
  set -- "$build"/maven/* "$build/shellcheck/usr"
  ! is_new_jdk "$build/conda/lib/jvm" || ! is_new_python "$build/conda/bin/python" || set -- "$build/conda" "$@"
  for folder; do
    case $PATH in *"$folder/bin":*) ;; *) [ ! -d "$folder/bin" ] || PATH=$folder/bin:$PATH ;; esac
  done
  for jdk in "$build/conda/lib/jvm" "$build/java/home"; do
    ! is_new_jdk "$jdk" || { export JAVA_HOME="$jdk"; return; }
  done
}

is_new_jdk() { [ -x "$1/bin/javac" ] && [ "$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release")" -ge "$oldest_java" ]; } 2>/dev/null

is_new_python() { "$1" -S -c "import sys; sys.exit(sys.version_info < (${oldest_python%.*}, ${oldest_python#*.}))" >/dev/null 2>&1; }

# ---- what is there

find_java() { # sets java, java_build and java_version
  java=$(command -v "${JAVA_HOME:+$JAVA_HOME/bin/}java") || java=
  java_build=$("${java:-false}" -version 2>&1) || java_build=
  # The other lines change with JDK_JAVA_OPTIONS and its relatives.
  java_build=$(echo "$java_build" | sed -n -e '/^[A-Za-z]* version "/p' -e '/^[A-Za-z() ]* Runtime Environment/p')
  java_version=$(echo "$java_build" | sed -n 's/.* version "\([0-9]*\).*/\1/p')
  has "${java%java}javac" && [ "${java_version:-0}" -ge "$oldest_java" ] && return
  [ -z "${JAVA_HOME:-}" ] ||
    die "a JDK $oldest_java or later is needed, got Java ${java_version:-none} in JAVA_HOME=$JAVA_HOME; unset it or choose another"
  return 1
}

find_maven() { # one that does not start counts, so that the build shows its error
  has mvn && ! mvn -B -v </dev/null 2>/dev/null | grep -Eq 'Apache Maven (2|3\.[0-9])\.'
}

monitored_mvn() { # mvn, whose downloads are shown on descriptor 3 and given up after a silence
  if monitor=$(find_interpreter && echo "$interpreter"); then
    "$monitor" "$root/toolkit/kernel/src/wheel/maven_monitor.py" mvn "$@" 2>&3 3>&-
  else # the limit then counts for each file
    mvn -B -ntp "-Daether.transport.http.requestTimeout=${GRAPEVINE_MAVEN_TIMEOUT:-60}000" "$@" </dev/null
  fi
}

find_jupyter() { # sets jupyter: that of build/python or, after pip has had its turn, any that works; and interpreter, its Python
  ! installed jupyter || { jupyter=$build/python/bin/jupyter interpreter=$build/python/bin/python; return; }
  [ -n "$pip_tried" ] || return 1
  jupyter=jupyter
  jupyter nbconvert --version >/dev/null 2>&1 || return # that of a Python version manager may be there and not work
  for interpreter in "$(dirname "$(command -v jupyter)")/python3" python3; do
    is_new_python "$interpreter" && "$interpreter" -c 'import nbconvert' 2>/dev/null && return
  done
  return 1
}

find_nbconvert() { # sets interpreter: a Python that runs notebooks, with or without JupyterLab
  if installed nbconvert; then interpreter=$build/python/bin/python; else find_jupyter; fi
}

find_interpreter() { # sets interpreter: a Python for exec and job, which need no packages
  for interpreter in "$build/python/bin/python" python3 "python$oldest_python" /usr/bin/python3; do
    is_new_python "$interpreter" && return
  done
  return 1
}

find_frontend() { # sets frontend
  for frontend in lab notebook; do
    "${jupyter:-false}" "$frontend" --version >/dev/null 2>&1 && return
  done
  return 1
}

find_tests() { installed tests; } # what drives kernels and JupyterLab in ./lab test --all
find_linters() { installed linters; }
find_tensorboard() { installed tensorboard; }
find_huggingface() { installed huggingface; }
find_site() { installed site; }
find_shellcheck() { has shellcheck; }

find_browser() { # sets browser
  for name in chromium chromium-browser google-chrome "$build"/browser/chromium-*/chrome-linux*/chrome \
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome"; do
    browser=$(command -v "$name") && return
  done
}

find_python() { # sets python: one that makes environments, and not too old for what goes into ours
  for python in python3 "python$oldest_python" /usr/bin/python3; do
    is_new_python "$python" && "$python" -c 'import venv, ensurepip' >/dev/null 2>&1 && return
  done
  return 1
}

find_torch() { # for a plain script beside the benchmarks; nothing is installed for it
  for python in python3 /usr/bin/python3; do
    "$python" -c 'import torch' >/dev/null 2>&1 && return
  done
  python=
}

# ---- from pip: an environment in build/python, with exactly the packages that the lists name

package_list() { case $1 in site) echo "$root/toolkit/site/site.txt" ;; *) echo "$root/toolkit/kernel/src/lab/$1.txt" ;; esac; }

installed() { # installed LIST: does the environment hold what the list says today, and lie where it was made?
  [ -x "$build/python/bin/python" ] && [ "$(cat "$build/python/$1.key" 2>/dev/null)" = "$(environment_key "$1")" ]
}

environment_key() { echo "$build"; cat "$(package_list "$1")"; }

from_pip() {
  [ "$pip_tried" != "$missing" ] && [ -w "$build" ] && find_python || return
  pip_tried=$missing
  lock
  case $missing in
    ' nbconvert') load nbconvert "what runs notebooks" ;;
    *) installed jupyter || load jupyter 'JupyterLab 4' ;;
  esac && for tool in $missing; do
    case $tool in
      tests) load tests "what only the tests need" ;;
      linters) load linters "ruff and mypy" ;;
      tensorboard) load tensorboard TensorBoard ;;
      huggingface) load huggingface "Hugging Face's client" ;;
      site) load site Sphinx ;;
      shellcheck) ! has apt-get || load shellcheck ShellCheck ;;
      browser) load browser Chromium ;;
      java) load jdk "what fetches a JDK" && fetch_java ;;
      maven) load maven Maven ;;
    esac
  done
  unlock
  use_own
}

load() { # load THING WORDS
  say "setting up $2 in build/"
  "load_$1" </dev/null >"$build/$1.log" 2>&1 || { tail -n 1 "$build/$1.log" >&2; say "$2 could not be loaded; is there a network?"; return 1; }
}

new_environment() {
  if [ -L "$build/python" ]; then # venv would empty the folder that it points to
    echo "$build/python is a link; remove it, since each checkout needs an environment of its own"
    return 1
  fi
  "$python" -m venv --clear "$build/python"
}

load_nbconvert() { new_environment && load_packages nbconvert; }

load_jupyter() { # it joins nbconvert, which may be running a notebook
  if [ -e "$build/python/jupyter.key" ] || ! installed nbconvert; then new_environment || return; fi
  load_packages jupyter &&
    mkdir -p "$build/python/share/jupyter/lab/settings" && # no question about news at the first start
    echo '{"@jupyterlab/apputils-extension:notification": {"fetchNews": "false", "checkForUpdates": false}}' \
      >"$build/python/share/jupyter/lab/settings/overrides.json"
}
load_tests() { load_packages tests --no-compile; } # most of their modules are never imported
load_linters() { load_packages linters --no-compile; }
load_tensorboard() { load_packages tensorboard; }
load_huggingface() { load_packages huggingface; }
load_site() { load_packages site --no-compile; }
load_shellcheck() (cd "$tmp" && apt-get download shellcheck && dpkg-deb -x shellcheck_*.deb "$build/shellcheck") # needs no root
load_browser() { PLAYWRIGHT_BROWSERS_PATH=$build/browser "$build/python/bin/playwright" install chromium; }
load_jdk() { load_packages jdk; }

fetch_java() { # it shows its progress; use_own finds the link, and so never half a JDK
  fetched=$(cd "$root/toolkit/kernel/src/wheel" && XDG_CACHE_HOME=$build/java "$build/python/bin/python" -m grapevine_kernel.jdk_cache) &&
    ln -sfn "${fetched#"$build/java/"}" "$build/java/home"
}

load_packages() { # load_packages LIST [OPTION]
  "$build/python/bin/python" -m pip install --no-cache-dir --require-hashes ${2:+"$2"} -r "$(package_list "$1")" &&
    environment_key "$1" >"$build/python/$1.key"
}

load_maven() { rm -rf "$build/maven" && "$build/python/bin/python" "$root/toolkit/kernel/src/wheel/maven.py" "$build/maven"; }

# ---- from conda, and from Debian's packages

from_conda() {
  case $missing in *java* | *jupyter* | *nbconvert* | *interpreter*) ;; *) return 1 ;; esac # it has neither Maven nor a browser, and its JDK would hide the machine's
  for conda in mamba conda micromamba ''; do has "$conda" && break; done
  [ -n "$conda" ] || return
  case $conda in micromamba) set -- create ;; *) set -- env create ;; esac
  say "missing:$missing; making build/conda from environment.yml with $conda, which takes some minutes"
  rm -rf "$build/conda"
  CONDA_ALWAYS_YES=true MAMBA_ALWAYS_YES=true "$conda" "$@" -p "$build/conda" -f "$root/environment.yml" </dev/null >&2 ||
    { rm -rf "$build/conda"; say "$conda could not make build/conda; is there a network?"; return 1; }
  [ "$(uname -s)" != Linux ] || "$conda" install -y -p "$build/conda" -c conda-forge --override-channels jemalloc </dev/null >&2 ||
    say "without jemalloc long runs take more memory" # environment.yml cannot name it, since Windows has none
  PYTHONPATH=$root/toolkit/kernel/src/wheel "$build/conda/bin/python" -c \
    'import pathlib, sys; from grapevine_kernel import jdk_cache; jdk_cache.trust_system(pathlib.Path(sys.argv[1]))' "$build/conda/lib/jvm"
  use_own
}

from_apt() {
  has apt-get || return
  if [ "$(id -u)" = 0 ]; then set -- env; elif sudo -n true 2>/dev/null; then set -- sudo; else return 1; fi
  set -- "$@" DEBIAN_FRONTEND=noninteractive apt-get -qq -o DPkg::Lock::Timeout=300
  say "missing:$missing; looking for Debian packages"
  "$@" update </dev/null >&2 || say "apt-get update failed; is there a network?"
  packages=$(debian_packages)
  [ -n "$packages" ] || return
  # shellcheck disable=SC2086  # one word per package
  "$@" install -y --no-install-recommends $packages </dev/null >"$build/apt.log" 2>&1 ||
    { cat "$build/apt.log" >&2; say "apt-get install failed; is there a network?"; return 1; }
}

debian_packages() { # not every release has a JDK and a Python that are new enough
  for tool in $missing; do
    case $tool in
      java) ! offered "openjdk-$oldest_java-jdk-headless" || echo fonts-dejavu-core libfontconfig1 libharfbuzz0b ;;
      shellcheck) echo "$tool" ;;
      browser) echo chromium ;;
      *) find_python || offered "python$oldest_python-venv" || : ;;
    esac
  done
}

offered() { apt-cache show "$1" 2>/dev/null | grep -q '^Package: ' && echo "$1"; }

how_to_install() {
  if find_python; then
    say "missing:$missing. With a network, ./lab fetches its Python packages, a JDK $oldest_java and Maven 3.10 into build/."
  else
    cat >&2 <<MISSING
lab: missing:$missing. Grapevine needs Python $oldest_python or later with venv, got $(python3 -V 2>/dev/null || echo none); ./lab fetches the rest.
Install conda, mamba or micromamba, with which ./lab fetches Python too, or run one of these:
  uv python install $oldest_python
  brew install python@$oldest_python
  sudo dnf install python$oldest_python
MISSING
  fi
  case $missing in *browser* | *shellcheck*) say "these tests also need Chromium and ShellCheck; install them with your system's package manager" ;; esac
  exit 1
}
