package grapevine.data.formats;

import static grapevine.base.Records.require;

import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Pairs images with their masks by name, such as {@code images/east/7.jpg} with {@code masks/east/7.png} or {@code
 * masks/east/7_mask.png}. Masks may lie among the images, if their names or folders tell them apart.
 */
public final class MaskPairs {
    private static final String MASK = "masks?|seg|segmentations?|labels?|annotations?|gt|ground_?truth";
    private static final String IMAGE = "images?|imgs?";
    private static final Pattern MASK_AFFIX = affix(MASK), ANY_AFFIX = affix(MASK + "|" + IMAGE);
    private static final int LISTED = 5;

    private final Path masks;
    private final Map<Path, Path> maskOf = new HashMap<>();
    private final Map<Path, String> images = new HashMap<>(); // with their names for errors

    /**
     * Pairs all images below some folders.
     *
     * @param masks another folder, or the first of these
     * @throws IllegalArgumentException if a mask has no image, or the names allow several pairs
     */
    MaskPairs(List<Path> folders, Path masks) {
        require(Files.isDirectory(masks), "masks(folder) needs a folder, got none at " + masks);
        this.masks = masks;
        boolean mixed = FolderLayout.same(folders.get(0), masks);
        Map<Path, Path> roots = new HashMap<>(); // of images and masks
        List<Path> found = new ArrayList<>(), all = new ArrayList<>();
        for (Path root : mixed ? folders : List.of(masks))
            for (Path file : ImageFolderReader.images(root))
                if ((!mixed || isMask(root, file)) && roots.putIfAbsent(FileTree.absolute(file), root) == null)
                    found.add(file);
        for (Path root : folders)
            for (Path file : ImageFolderReader.images(root))
                if (roots.putIfAbsent(FileTree.absolute(file), root) == null) {
                    all.add(file);
                    images.put(FileTree.absolute(file), FileTree.name(root) + "/" + FileTree.below(root, file));
                }
        require(
                !found.isEmpty(),
                "masks(folder) needs a folder with masks, got none in " + masks
                        + (mixed ? "; name them like 7_mask.png, or put them into a folder masks" : ""));
        require(!all.isEmpty(), "ImageFolder needs images beside the masks, got none in " + folders.get(0));
        pair(all, found, roots);
    }

    private static Pattern affix(String words) {
        return Pattern.compile("^(" + words + ")([-_. ]|(?=\\d)|$)|([-_. ]|(?<=\\d))(" + words + ")$");
    }

    /** The folder that has the images, if the masks lie beside it in this one. */
    public static Path imagesIn(Path folder, Path masks) {
        if (masks == null || !FolderLayout.same(folder, masks)) return folder;
        return FileTree.subfolder(folder, "images", "image", "imgs", "img").orElse(folder);
    }

    static boolean isMaskFolder(String name) {
        return name.matches("(?i)" + MASK);
    }

    private static boolean isMask(Path root, Path file) {
        return MASK_AFFIX.matcher(stem(file)).find() || folders(root, file).anyMatch(MaskPairs::isMaskFolder);
    }

    private static String stem(Path file) {
        return FolderLayout.name(file).replaceFirst("\\.[^.]*$", "").toLowerCase(Locale.ROOT);
    }

    private static Stream<String> folders(Path root, Path file) {
        List<String> names = List.of(FileTree.below(root, file).split("/", -1));
        return names.stream().limit(names.size() - 1L);
    }

    /** What an image and its mask share: their folders and name, without the words that say which is which. */
    private static String key(Path root, Path file, boolean withFolders) {
        String folders = folders(root, file)
                .filter(name -> withFolders && !name.matches("(?i)" + MASK + "|" + IMAGE))
                .map(name -> Normalizer.normalize(name, Normalizer.Form.NFC) + "/")
                .collect(Collectors.joining());
        return folders + ANY_AFFIX.matcher(stem(file)).replaceAll("");
    }

    /** Masks that all lie in one folder are found by name alone. */
    private void pair(List<Path> all, List<Path> found, Map<Path, Path> roots) {
        boolean nested = found.stream().anyMatch(mask -> key(roots.get(FileTree.absolute(mask)), mask, true)
                .contains("/"));
        Map<String, Path> byKey = new HashMap<>();
        for (Path mask : found) {
            Path twin = byKey.put(key(roots.get(FileTree.absolute(mask)), mask, nested), mask);
            if (twin != null)
                throw new IllegalArgumentException("masks(folder) needs one mask per image, got " + twin + " and "
                        + mask + "; merge them, or move one away");
        }
        Map<Path, Path> imageOf = new HashMap<>();
        for (Path image : all) {
            Path mask = byKey.get(key(roots.get(FileTree.absolute(image)), image, nested));
            if (mask == null) continue;
            Path twin = imageOf.put(mask, image);
            if (twin != null)
                throw new IllegalArgumentException("masks(folder) needs a mask of its own for each image, got " + mask
                        + " for both " + twin + " and " + image + "; rename one, or put the masks into folders like"
                        + " those of the images");
            maskOf.put(FileTree.absolute(image), mask);
        }
        List<Path> strays =
                found.stream().filter(mask -> !imageOf.containsKey(mask)).toList();
        if (strays.isEmpty()) return;
        List<String> bare = withoutMask(all);
        throw new IllegalArgumentException("masks(folder) needs an image of the same name for each mask, got none for "
                + listed(strays.stream().map(Path::toString).toList())
                + (bare.isEmpty()
                        ? "; add the images, or move these masks away"
                        : ", and no mask for " + listed(bare) + "; name the mask of 7.jpg 7.png or 7_mask.png"));
    }

    /** Whether a file is an image, and no mask. */
    boolean isImage(Path file) {
        return images.containsKey(FileTree.absolute(file));
    }

    /** The mask of each of these images. */
    List<Path> masksOf(List<Path> some) {
        List<String> bare = withoutMask(some);
        require(
                bare.isEmpty(),
                "masks(folder) needs a mask in " + masks + " for each image, got none for " + listed(bare)
                        + "; add the masks, black if there is no object, or move these images away");
        return some.stream().map(image -> maskOf.get(FileTree.absolute(image))).toList();
    }

    private List<String> withoutMask(List<Path> some) {
        return some.stream()
                .map(FileTree::absolute)
                .filter(image -> !maskOf.containsKey(image))
                .map(images::get)
                .toList();
    }

    private static String listed(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(LISTED, names.size())))
                + (names.size() > LISTED ? " and " + (names.size() - LISTED) + " more" : "");
    }
}
