package grapevine.studies;

import static grapevine.base.Records.require;

import grapevine.studies.internal.gbrl.Episodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;

/**
 * A grid of two rooms: pick up the key, open the door with it, and walk to the goal. This is MiniGrid's {@code DoorKey},
 * with a view of 5 by 5 cells that walls do not block.
 *
 * <p>The actions are 0 turn left, 1 turn right, 2 forward, 3 pick up, 4 drop, 5 toggle the door, and 6 wait. An
 * observation has 25 labels: the cells ahead, from far to near and from left to right. The agent's own cell shows what
 * it carries. The goal earns 1 - 0.9 steps / limit, and nothing else earns anything. An episode is truncated at the
 * limit of 10 size^2 steps.
 *
 * <p>Chevalier-Boisvert et al., <a href="https://arxiv.org/abs/2306.13831">Minigrid &amp; Miniworld</a>, 2023.
 */
public final class DoorKey implements Environment {
    private static final int VIEW = 5, MAX_SIZE = 100;
    private static final int[] DX = {1, 0, -1, 0}, DY = {0, 1, 0, -1};
    private static final String ARROWS = ">v<^";

    private enum Cell {
        EMPTY('.'),
        WALL('#'),
        KEY('k'),
        LOCKED('L'),
        CLOSED('D'),
        OPEN('_'),
        GOAL('G');

        final char symbol;
        final String label = name().toLowerCase(Locale.ROOT);

        Cell(char symbol) {
            this.symbol = symbol;
        }
    }

    private final int size;
    private Cell[][] grid; // by x, then y
    private int x, y, heading, steps;
    private boolean carrying, running;

    /** A grid with this side, walls included, from 5 to 100. Larger ones are much harder to explore. */
    public DoorKey(int size) {
        require(size >= 5 && size <= MAX_SIZE, "DoorKey(size) needs a size from 5 to " + MAX_SIZE + ", got " + size);
        this.size = size;
    }

    @Override
    public int actions() {
        return 7;
    }

    @Override
    public Observation reset(RandomGenerator random) {
        int wall = Episodes.required(random).nextInt(2, size - 2), door = random.nextInt(1, size - 2);
        int height = size - 2;
        int[] cells = random.ints(0, (wall - 1) * height).distinct().limit(2).toArray();
        return reset(wall, door, new int[] {1 + cells[0] / height, 1 + cells[0] % height}, new int[] {
            1 + cells[1] / height, 1 + cells[1] % height, random.nextInt(4)
        });
    }

    /** Begins with the wall in a column, the door in a row, the key at (x, y), and the agent at (x, y, heading). */
    Observation reset(int wall, int door, int[] key, int[] agent) {
        grid = new Cell[size][size];
        for (int i = 0; i < size; i++)
            for (int j = 0; j < size; j++)
                grid[i][j] = i == wall || i % (size - 1) == 0 || j % (size - 1) == 0 ? Cell.WALL : Cell.EMPTY;
        grid[wall][door] = Cell.LOCKED;
        grid[key[0]][key[1]] = Cell.KEY;
        grid[size - 2][size - 2] = Cell.GOAL;
        x = agent[0];
        y = agent[1];
        heading = agent[2];
        steps = 0;
        carrying = false;
        running = true;
        return view();
    }

    @Override
    public Step step(int action) {
        Episodes.requireStep(running, action, actions());
        int i = x + DX[heading], j = y + DY[heading], limit = 10 * size * size;
        Cell ahead = grid[i][j];
        if (action <= 1) heading = (heading + (action == 0 ? 3 : 1)) % 4;
        else if (action == 2 && (ahead == Cell.EMPTY || ahead == Cell.OPEN || ahead == Cell.GOAL)) {
            x = i;
            y = j;
        } else if ((action == 3 && ahead == Cell.KEY) || (action == 4 && carrying && ahead == Cell.EMPTY)) {
            carrying = !carrying;
            grid[i][j] = carrying ? Cell.EMPTY : Cell.KEY;
        } else if (action == 5 && ahead == Cell.OPEN) grid[i][j] = Cell.CLOSED;
        else if (action == 5 && (ahead == Cell.CLOSED || (ahead == Cell.LOCKED && carrying))) grid[i][j] = Cell.OPEN;
        steps++;
        boolean arrived = grid[x][y] == Cell.GOAL;
        Step step = new Step(view(), arrived ? 1 - 0.9 * steps / limit : 0, arrived, steps == limit);
        running = !step.done();
        return step;
    }

    private Observation view() {
        List<String> labels = new ArrayList<>(VIEW * VIEW);
        for (int ahead = VIEW - 1; ahead >= 0; ahead--)
            for (int right = -VIEW / 2; right <= VIEW / 2; right++) {
                int i = x + ahead * DX[heading] - right * DY[heading],
                        j = y + ahead * DY[heading] + right * DX[heading];
                if (i == x && j == y) labels.add((carrying ? Cell.KEY : Cell.EMPTY).label);
                else labels.add((i < 0 || j < 0 || i >= size || j >= size ? Cell.WALL : grid[i][j]).label);
            }
        return new Observation(new double[0], labels);
    }

    /** The grid: # wall, k key, L locked door, D closed door, _ open door, G goal, and an arrow for the agent. */
    @Override
    public String toString() {
        if (grid == null) return "DoorKey(" + size + ")";
        StringBuilder text = new StringBuilder();
        for (int j = 0; j < size; j++) {
            for (int i = 0; i < size; i++) text.append(i == x && j == y ? ARROWS.charAt(heading) : grid[i][j].symbol);
            text.append('\n');
        }
        return text.toString();
    }
}
