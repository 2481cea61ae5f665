/**
 * The main API: an {@link grapevine.Experiment} holds the settings, a {@link grapevine.Run} the results, a
 * {@link grapevine.Sweep} a table of experiments. Each type here delegates to a value in {@code grapevine.lab}.
 *
 * <p>Read first: {@link grapevine.Experiment}, {@link grapevine.Run}.
 */
package grapevine;
