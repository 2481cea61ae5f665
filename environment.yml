# For conda, mamba and Binder: Python, the JDK and JupyterLab. ./lab makes it in build/conda by itself where something is missing
# that pip cannot bring. On Windows, activate it and run pip install . instead of ./lab.
name: grapevine
channels:
  - conda-forge
  - nodefaults
dependencies:
  - python >=3.15
  - openjdk >=25
  - fonts-conda-forge
  - pip
  - pip:  # conda-forge's JupyterLab does not install with Python 3.15 yet
      - jupyterlab >=4
      - jupyterlab_widgets
      - nbconvert >=7
      - jjava  # the stock Java kernel; ./lab uses the toolkit's own, which opens the same notebooks
