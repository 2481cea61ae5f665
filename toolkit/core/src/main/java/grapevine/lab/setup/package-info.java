/** The settings of an experiment, and the forks that changed them. Read first: {@link grapevine.lab.setup.Setup}. */
package grapevine.lab.setup;
