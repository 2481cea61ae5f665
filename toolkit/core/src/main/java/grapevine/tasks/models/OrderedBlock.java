package grapevine.tasks.models;

import ai.djl.nn.Parameter;
import java.util.List;

/** A block that knows its layers better than its parameters' names and the order in which it asks for them tell. */
public interface OrderedBlock {

    /** The parameters of each layer, in the order in which the layers run. */
    List<List<Parameter>> layersInOrder();
}
