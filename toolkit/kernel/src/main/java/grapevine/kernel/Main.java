package grapevine.kernel;

import grapevine.kernel.internal.protocol.Channels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Locale;
import java.util.logging.Level;
import org.dflib.jjava.jupyter.kernel.KernelConnectionProperties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.zeromq.ZMQException;

/** Runs the kernel for one notebook. */
final class Main {

    private static final Logger LOG = LoggerFactory.getLogger("grapevine.kernel");

    private Main() {}

    /**
     * Answers a front end until it asks for a shutdown.
     *
     * @param args the connection file; {@code jupyter run} appends the names of its files, which it sends itself
     */
    public static void main(String[] args) throws IOException, GeneralSecurityException {
        if (args.length == 0) refuse("the kernel needs one argument, the connection file, got 0");
        if (!Files.isReadable(Path.of(args[0]))) refuse("the kernel needs a connection file, got " + args[0]);
        logToTerminal();
        Parent.watch(System.getenv());
        GrapevineKernel kernel = new GrapevineKernel();
        kernel.onStartup(); // libraries that are written for JJava find it by BaseKernel.notebookKernel()
        Thread.setDefaultUncaughtExceptionHandler(kernel::uncaught);
        Settings settings = Settings.of(System.getenv());
        Thread.ofPlatform().daemon().name("start").start(() -> kernel.start(settings));
        KernelConnectionProperties address = KernelConnectionProperties.parse(Files.readString(Path.of(args[0])));
        if (!"tcp".equals(address.getTransport()))
            refuse("the kernel needs the transport tcp, got " + address.getTransport()
                    + "; the kernel that pip installs also speaks ipc");
        try {
            serve(kernel, address);
            System.exit(0);
        } catch (ZMQException e) {
            LOG.error("the kernel needs free ports, got {}", ports(address), e);
            System.exit(1); // so that Jupyter starts another kernel on other ports instead of waiting
        }
    }

    private static void refuse(String message) {
        System.err.println(message);
        System.exit(2);
    }

    /** Lists the ports, without the key, which is a secret of the front end and the kernel. */
    private static String ports(KernelConnectionProperties address) {
        return String.format(
                Locale.ROOT,
                "shell %d, control %d, stdin %d, iopub %d, heartbeat %d",
                address.getShellPort(),
                address.getControlPort(),
                address.getStdinPort(),
                address.getIopubPort(),
                address.getHbPort());
    }

    /** Opens the log while {@code System.err} still writes to the terminal. */
    private static void logToTerminal() {
        java.util.logging.Logger root = java.util.logging.Logger.getLogger("");
        root.setLevel(Level.WARNING);
        LOG.debug("{} log handlers are open", root.getHandlers().length);
    }

    private static void serve(GrapevineKernel kernel, KernelConnectionProperties address)
            throws GeneralSecurityException {
        Channels channels = new Channels(address);
        kernel.becomeHandlerForConnection(channels);
        channels.connect();
        channels.waitUntilClose();
        channels.close();
    }
}
