// The components of every record and the constants of every enum that a file of this release may hold, in any module.
import grapevine.base.stored.*;
import grapevine.lab.formats.StoredNames;
import java.lang.reflect.RecordComponent;
var shipped = new ArrayList<Class<?>>();
for (Class<?> member : List.of(Experiment.class, Features.class, ScoreLedger.class, Peers.class))
    try (var jar = new java.util.jar.JarFile(new File(member.getProtectionDomain().getCodeSource().getLocation().toURI()))) {
        for (var entry : Collections.list(jar.entries()))
            if (entry.getName().matches("grapevine/[^-]*\\.class"))
                shipped.add(Class.forName(entry.getName().replace(".class", "").replace('/', '.'), false, member.getClassLoader()));
    }
var shapes = new TreeSet<String>();
var seen = new HashSet<java.lang.reflect.Type>();
String shape(Class<?> type, RecordComponent component) {
    String added = StoredComponents.added(type, component).map(mark -> "@Added(" + mark.value() + ") ").orElse("");
    return "; " + added + component.getType().getSimpleName() + " " + component.getName();
}
void note(java.lang.reflect.Type any) {
    if (!seen.add(any)) return;
    if (any instanceof java.lang.reflect.ParameterizedType generic) {
        note(generic.getRawType());
        for (var part : generic.getActualTypeArguments()) note(part);
    }
    if (!(any instanceof Class<?> type)) return;
    if (type.isArray()) note(type.getComponentType());
    if (type != Supplier.class && !shipped.contains(type)) return;
    if (type.isEnum()) shapes.add(StoredNames.of(type) + Stream.of(type.getEnumConstants()).map(c -> "; " + ((Enum<?>) c).name()).collect(Collectors.joining()));
    else if (type.isInterface()) shipped.stream().filter(kind -> type.isAssignableFrom(kind) && !java.lang.reflect.Modifier.isPrivate(kind.getModifiers())).forEach(kind -> note(kind));
    else if (type.isRecord()) {
        var written = StoredComponents.of(type).stream().filter(component -> !component.isAnnotationPresent(Transient.class)).toList();
        shapes.add(StoredNames.of(type) + written.stream().map(component -> shape(type, component)).collect(Collectors.joining()));
        for (var component : written) note(component.getGenericType());
    }
}
shipped.stream().filter(type -> type.isRecord() && type.isAnnotationPresent(Persistent.class)).forEach(type -> note(type));
for (String root : List.of("SavedRuns$Line", "core.Algorithm$State", "checkpoint.RunState", "studies.ScoreLedger$Entry"))
    note(StoredNames.find("grapevine." + root, ScoreLedger.class.getClassLoader()));
Files.write(out.resolve("records.txt"), shapes);
end();
