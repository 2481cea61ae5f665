package grapevine.charts.figure;

import grapevine.charts.json.ObjectNode;
import tech.tablesaw.plotly.components.Figure;

/** A figure that is strict JSON already, so that it can become a chart with parts that tablesaw cannot write. */
public final class JsonFigure extends Figure {

    final ObjectNode json;

    public JsonFigure(ObjectNode json) {
        this.json = json;
    }
}
