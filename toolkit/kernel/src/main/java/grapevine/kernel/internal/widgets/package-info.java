/** Buttons, menus, sliders and switches below a cell, by the protocol of Jupyter's widgets. */
package grapevine.kernel.internal.widgets;
