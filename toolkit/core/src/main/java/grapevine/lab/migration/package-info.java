/**
 * All that is known of earlier releases. It turns what they stored into today's values, and only code that opens files
 * imports it. {@code Migrations} upgrades settings, {@code OldData} finds the examples that a run was trained with, and
 * {@code OldKeys} the names under which results were stored.
 */
package grapevine.lab.migration;
