/**
 * The machinery behind the front door, by job. It works on plain values, and knows neither {@code Experiment} nor
 * {@code Run}.
 */
package grapevine.lab;
