/** Warns of settings that can run but void a guarantee, which nobody can make right. */
package grapevine.lab.warnings;
