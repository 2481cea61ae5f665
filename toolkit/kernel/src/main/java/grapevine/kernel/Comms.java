package grapevine.kernel;

import com.google.gson.JsonObject;
import grapevine.kernel.internal.jshell.Failure;
import grapevine.kernel.internal.protocol.CellIO;
import grapevine.kernel.internal.protocol.CellReply;
import grapevine.kernel.internal.protocol.Publisher;
import java.util.Optional;
import org.dflib.jjava.jupyter.channels.JupyterConnection;
import org.dflib.jjava.jupyter.channels.ShellHandler;
import org.dflib.jjava.jupyter.kernel.comm.CommManager;
import org.dflib.jjava.jupyter.messages.Message;
import org.dflib.jjava.jupyter.messages.MessageType;
import org.dflib.jjava.jupyter.messages.comm.CommCloseCommand;
import org.dflib.jjava.jupyter.messages.comm.CommOpenCommand;

/**
 * Receives comm messages from front-end objects such as widgets. They are handled like cells, on the same thread, where
 * they can be interrupted. What a handler prints is shown with the comm message; later text belongs to the last cell
 * again.
 */
final class Comms {

    private final GrapevineKernel kernel;
    private final CellIO io;
    private final Publisher publisher;

    Comms(GrapevineKernel kernel, CellIO io, Publisher publisher) {
        this.kernel = kernel;
        this.io = io;
        this.publisher = publisher;
    }

    /** Registers the handlers of comm messages. */
    void handle(JupyterConnection connection) {
        CommManager comms = kernel.getCommManager();
        connection.setHandler(MessageType.COMM_OPEN_COMMAND, likeCell(comms::handleCommOpenCommand));
        connection.setHandler(MessageType.COMM_MSG_COMMAND, likeCell(comms::handleCommMsgCommand));
        connection.setHandler(MessageType.COMM_CLOSE_COMMAND, likeCell(comms::handleCommCloseCommand));
    }

    private <T> ShellHandler<T> likeCell(ShellHandler<T> handler) {
        return (environment, message) -> answer((CellReply) environment, message, handler);
    }

    private <T> void answer(CellReply reply, Message<T> message, ShellHandler<T> handler) {
        Evaluator evaluator = kernel.evaluatorForRequest();
        Publisher.Text before = publisher.begin(message);
        CellReply attached = io.attach(reply);
        kernel.getCommManager().setMessageContext(message);
        kernel.panels().beginComm(message);
        evaluator.meanwhile(kernel.channels()::arrived);
        try {
            Optional<Failure> failure = evaluator.run(() -> handler.handle(reply, message));
            failure.ifPresent(f -> System.err.println(f.plain()));
            if (failure.isPresent() && message.getContent() instanceof CommOpenCommand open) refuse(reply, open);
        } finally {
            publisher.end();
            io.attach(attached);
            publisher.resume(before);
        }
    }

    /** Closes a comm whose target failed, as the protocol demands for an unknown target. */
    private static void refuse(CellReply reply, CommOpenCommand open) {
        reply.publish(new CommCloseCommand(open.getCommID(), new JsonObject()));
    }
}
