/**
 * The JSON of a figure as Gson's tree, with access by path. A plotly figure leaves out most of its settings, so a path that
 * leads nowhere gives a missing node, and reading that gives a default.
 */
package grapevine.charts.json;
