/** What the parts of charts share. */
package grapevine.charts.internal;
