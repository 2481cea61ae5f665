// The operator of 0217b933-rules.jsh, which the tests type again. A stored file holds a hash of this code, so this text never changes.
record HalfOwn() implements Consensus {
    public NDList merge(NDList parts, NDArray weights) {
        NDArray rows = parts.head();
        return new NDList(rows.get(":, 0").add(rows.mul(weights).sum(new int[] {1})).div(2));
    }
}
