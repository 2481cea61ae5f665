/** What an {@code Experiment} holds. */
package grapevine.lab.experiments;
