/** Renders figures as PNG, PDF and SVG, alone or in grids. */
package grapevine.charts.render;
