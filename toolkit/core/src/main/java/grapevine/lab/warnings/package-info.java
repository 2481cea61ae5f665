/** Finds the settings that will not do what their user expects. */
package grapevine.lab.warnings;
