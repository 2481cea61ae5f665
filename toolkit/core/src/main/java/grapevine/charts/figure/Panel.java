package grapevine.charts.figure;

import grapevine.charts.json.JsonNode;

/**
 * A figure at its place in a still image. Its layout has its size.
 *
 * @param figure strict JSON
 * @param left pixels of the page at its left
 * @param top pixels of the page above it
 */
public record Panel(JsonNode figure, int left, int top) {}
