/**
 * Runs as users drive them, alone or side by side: their rounds, their progress and their files. Read {@code LiveRun}
 * first.
 */
package grapevine.lab.live;
