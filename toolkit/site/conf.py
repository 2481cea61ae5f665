"""Sphinx's settings; build.py adds the version."""

project = "Grapevine"
extensions = ["myst_parser", "sphinx_copybutton", "extension"]

# Pages are written for GitHub and Jupyter.
myst_all_links_external = True  # extension.py resolves them
myst_heading_anchors = 6
myst_enable_extensions = ["dollarmath", "strikethrough"]
myst_dmath_double_inline = True
myst_disable_syntax = ["myst_line_comment", "myst_block_break", "myst_target", "myst_role"]
smartquotes = False
highlight_language = "text"
suppress_warnings = ["myst.header", "myst.strikethrough", "misc.highlighting_failure"]  # a cell's %maven is not Java

mathjax_path = "mathjax/tex-svg-full.js"
mathjax3_config = {"options": {"enableMenu": False}}  # its entries load more scripts

html_theme = "furo"
html_theme_options = {
    "light_css_variables": {"color-brand-primary": "#6b3fa0", "color-brand-content": "#6b3fa0", "color-brand-visited": "#6b3fa0"},
    "dark_css_variables": {"color-brand-primary": "#c5a6ee", "color-brand-content": "#c5a6ee", "color-brand-visited": "#c5a6ee"},
}
html_favicon = "../kernel/src/wheel/kernelspec/logo-svg.svg"
html_static_path = ["static"]
html_css_files = ["site.css"]
templates_path = ["templates"]
html_copy_source = False
html_show_copyright = False
html_use_index = False
pygments_style = "default"
