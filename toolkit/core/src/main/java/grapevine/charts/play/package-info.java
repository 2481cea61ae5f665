/** The picture and the controls of a playground: the network beside its curve, redrawn many times a second. */
package grapevine.charts.play;
