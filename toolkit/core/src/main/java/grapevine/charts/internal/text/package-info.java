/** The fonts and formulas of charts: how wide a text is, where it breaks, and its outlines. */
package grapevine.charts.internal.text;
