/** The clients' paths over the contours of a loss with two parameters. */
package grapevine.lab.paths;
