/** The blocks and losses of which the shipped models are made. */
package grapevine.tasks.blocks;
