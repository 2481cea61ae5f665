/**
 * The state behind a run: how it goes on, stops and is repeated, and its tables and pictures.
 *
 * <p>{@code Runner} holds the state, {@code RunTables} and {@code RunViews} read it, and {@code Replay} repeats a run on
 * a copy.
 */
package grapevine.lab.running;
