package grapevine.data;

/**
 * What the labels of a file mean.
 *
 * <pre>{@code
 *   new Csv(Path.of("houses.csv"), "price").target(Target.NUMBER)
 * }</pre>
 */
public enum Target {
    /** Classes, unless the labels look like measurements. The reader says so if they do. */
    AUTO,
    /** Each different label is a class. For {@link Npz}, as many labels as an example has tokens are a class each. */
    CLASSES,
    /** The label is a number to predict: regression. */
    NUMBER
}
