package grapevine.lab.warnings;

import grapevine.base.Notice;
import grapevine.lab.code.Text;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.OwnTask;
import java.lang.ref.WeakReference;
import java.util.HashSet;
import java.util.Set;

/** Says that a call about data has replaced a task. A sweep makes that call many times, and says it once. */
public final class ReplacedTasks {
    private static final Set<String> TOLD = new HashSet<>(); // the settings that have replaced the latest task
    private static WeakReference<OwnTask> latest = new WeakReference<>(null);

    private ReplacedTasks() {}

    /** Prints the note, unless this setting has just replaced the task of the same call of {@code task}. */
    @SuppressWarnings("ReferenceEquality")
    public static synchronized void tell(OwnTask own, String setting, FromData next) {
        if (latest.get() != own) TOLD.clear();
        latest = new WeakReference<>(own);
        if (TOLD.add(setting))
            Notice.REPLACED_SETTING.print("The choice of " + setting + " replaces the task "
                    + Text.name(own.task().getClass()) + ", so the clients train on " + Text.of(next.data())
                    + "; a task has no data or model, so leave out one of the two calls");
    }
}
