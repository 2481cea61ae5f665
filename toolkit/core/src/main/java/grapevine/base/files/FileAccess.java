package grapevine.base.files;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/** Who may read and write a file. */
public final class FileAccess {
    private FileAccess() {}

    private static boolean isPosix(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** The attributes of a new file that only its owner can read, where the system has such permissions. */
    public static FileAttribute<?>[] ownerOnly(Path file) {
        var permissions = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        return isPosix(file) ? new FileAttribute<?>[] {permissions} : new FileAttribute<?>[0];
    }

    /** Whether a file exists, and is not meant to be written, even if an administrator could. */
    public static boolean isReadOnly(Path file) throws IOException {
        if (!Files.exists(file)) return false;
        return !Files.isWritable(file)
                || (isPosix(file)
                        && !PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
                                .contains("w"));
    }

    /** Creates an empty file with the permissions of another one, or with the usual ones if that does not exist. */
    public static void createLike(Path file, Path other) throws IOException {
        boolean exists = Files.exists(other);
        Files.createFile(file, exists ? ownerOnly(file) : new FileAttribute<?>[0]);
        if (!exists) return;
        if (isPosix(file)) copyPermissions(Files.readAttributes(other, PosixFileAttributes.class), file);
        else if (file.getFileSystem().supportedFileAttributeViews().contains("acl")) {
            var wanted = Files.getFileAttributeView(other, AclFileAttributeView.class)
                    .getAcl();
            var view = Files.getFileAttributeView(file, AclFileAttributeView.class);
            if (!view.getAcl().equals(wanted)) view.setAcl(wanted);
        }
    }

    private static void copyPermissions(PosixFileAttributes wanted, Path file) throws IOException {
        var view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        String mode = PosixFilePermissions.toString(wanted.permissions());
        try {
            if (!view.readAttributes().group().equals(wanted.group())) view.setGroup(wanted.group());
            if (!view.getOwner().equals(wanted.owner())) view.setOwner(wanted.owner());
        } catch (FileSystemException notOurs) { // the file stays ours, and another group gets only what all others get
            if (!view.readAttributes().group().equals(wanted.group()))
                mode = mode.substring(0, 3) + mode.substring(6).repeat(2);
        }
        var permissions = PosixFilePermissions.fromString(mode);
        if (!view.readAttributes().permissions().equals(permissions)) view.setPermissions(permissions);
    }
}
