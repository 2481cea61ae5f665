package grapevine.lab.migration;

import grapevine.data.sampling.Copies;
import grapevine.data.sampling.SplitRule;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** How earlier releases drew the rows that they held out. */
enum OldSplit implements SplitRule {
    /** Release 0.1 drew them one by one. */
    ROW_BY_ROW,
    /** Up to 0.7.0, all equal rows stayed on one side. They were drawn at the place of the earliest, if all fitted. */
    EQUAL_ROWS_TOGETHER;

    @Override
    public List<int[]> draw(int[] order, int[] equal, int[] strata, int[] wanted) {
        return Copies.together(order, row -> this == ROW_BY_ROW ? row : equal[row], row -> strata[row], wanted);
    }

    @Override
    public List<int[]> drawFifths(List<int[]> groups, int[] equal) {
        int[] oneStratum = new int[equal.length];
        List<List<int[]>> parts = groups.stream()
                .map(group -> draw(group, equal, oneStratum, new int[] {group.length / 5}))
                .toList();
        return IntStream.range(0, 2)
                .mapToObj(side -> parts.stream()
                        .flatMapToInt(both -> Arrays.stream(both.get(side)))
                        .toArray())
                .toList();
    }
}
