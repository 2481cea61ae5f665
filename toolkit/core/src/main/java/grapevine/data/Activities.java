package grapevine.data;

import grapevine.base.Records;
import grapevine.data.internal.synthetic.Motion;
import grapevine.data.internal.synthetic.Wearer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Synthetic body sensor data: twelve activities to be recognised from 23 numbers, for use if the files of
 * {@link MHealth} are not available. Each example is one moment.
 *
 * <p>The sensors and activities are those of MHEALTH: acceleration and two ECG leads at the chest, then acceleration,
 * rate of turn and magnetic field at the left ankle and the right arm. The angles of the sensors show how somebody
 * rests, and their swing how somebody moves. The phase of a movement is random, so a linear model confuses movements
 * around the same posture. People wear the sensors differently and move differently.
 *
 * <p>Training and testing are split by person: the last fifth of the people, at least one, are for testing. The classes
 * are balanced. {@link #subjects()} names the person of each training example, so {@link BySubject} can give each
 * client its own people. Features are standardised by the mean and deviation of the training examples. The simulated
 * people are crude: results say nothing about MHEALTH.
 *
 * @param people how many people there are, at least 2
 * @param moments the number of examples of each activity of each person, at least 1
 * @param seed determines the people
 */
public record Activities(int people, int moments, long seed) implements Drawn {

    private static final int MOST = 1_000_000; // moments of all people, each of a row for every activity
    private static final int PEOPLE_PER_TEST = 5;

    /** 8 people for training and 2 for testing, 60 moments of each activity: 5,760 and 1,440 examples; seed 0. */
    public Activities() {
        this(10, 60, 0);
    }

    public Activities {
        Records.require(people >= 2, "Activities needs people >= 2, got " + people + "; one is for testing");
        Records.require(moments >= 1, "Activities needs moments >= 1, got " + moments);
        Records.require(
                (long) people * moments <= MOST,
                "Activities needs people x moments <= " + MOST + ", got " + people + " x " + moments);
    }

    /** The person, from 1, of each training example. */
    public List<Integer> subjects() {
        return Arrays.stream(load().train().subjects()).boxed().toList();
    }

    @Override
    public Dataset draw() {
        SplittableRandom random = new SplittableRandom(seed);
        int training = people - Math.max(1, people / PEOPLE_PER_TEST);
        Table train = new Table(), test = new Table();
        for (int person = 1; person <= people; person++)
            (person <= training ? train : test).addAll(moves(new Wearer(random.split())), person);
        return train.with(test, "activities", MHealth.CLASSES);
    }

    private Table moves(Wearer wearer) {
        Table table = new Table();
        for (int i = 0; i < moments; i++)
            for (Motion motion : Motion.values()) table.add(wearer.moment(motion), motion.ordinal());
        return table;
    }
}
