/** The cards as which values show themselves in a notebook: HTML with a text form. */
package grapevine.charts.card;
