// The components of every record and the constants of every enum that a file of this release may hold, in any module.
var shipped = new ArrayList<Class<?>>();
for (Class<?> member : List.of(Experiment.class, Features.class, ScoreLedger.class, Peers.class))
    try (var jar = new java.util.jar.JarFile(new File(member.getProtectionDomain().getCodeSource().getLocation().toURI()))) {
        for (var entry : Collections.list(jar.entries()))
            if (entry.getName().matches("grapevine/[^-]*\\.class"))
                shipped.add(Class.forName(entry.getName().replace(".class", "").replace('/', '.'), false, member.getClassLoader()));
    }
// Up to 0.5.0, every type is stored under the name of its class.
var storedNames = new HashMap<Class<?>, String>();
var naming = shipped.stream().filter(type -> type.getName().endsWith(".StoredNames")).findFirst();
for (Class<?> type : shipped) storedNames.put(type, naming.isEmpty() ? type.getName() : (String) naming.get().getMethod("of", Class.class).invoke(null, type));
var shapes = new TreeSet<String>();
var seen = new HashSet<java.lang.reflect.Type>();
String shape(java.lang.reflect.RecordComponent component) {
    var added = component.getAnnotation(grapevine.base.internal.stored.Added.class);
    return "; " + (added == null ? "" : "@Added(" + added.value() + ") ") + component.getType().getSimpleName() + " " + component.getName();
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
    if (type.isEnum()) shapes.add(storedNames.get(type) + Stream.of(type.getEnumConstants()).map(c -> "; " + ((Enum<?>) c).name()).collect(Collectors.joining()));
    else if (type.isInterface()) shipped.stream().filter(kind -> type.isAssignableFrom(kind) && !java.lang.reflect.Modifier.isPrivate(kind.getModifiers())).forEach(kind -> note(kind));
    else if (type.isRecord()) {
        shapes.add(storedNames.get(type) + Stream.of(type.getRecordComponents()).map(c -> shape(c)).collect(Collectors.joining()));
        for (var component : type.getRecordComponents()) note(component.getGenericType());
    }
}
for (String root : List.of("Setup", "Parcel$Made", "Origin", "SavedRuns$Line", "Judgement$Data", "core.Algorithm$State", "checkpoint.RunState", "checkpoint.Checkpoint$Head",
        "inference.internal.ModelDescription", "studies.ScoreLedger$Entry", "ClaimJob", "studies.DiffusionExperts$Description", "studies.GbrlPolicy$Description",
        "peers.internal.run.PlanFile$Contents", "peers.internal.run.PeerLoop$Owner"))
    note(shipped.stream().filter(type -> storedNames.get(type).equals("grapevine." + root)).findFirst().orElseThrow());
shipped.stream().filter(type -> storedNames.get(type).equals("grapevine.JudgementFile$Header")).forEach(type -> note(type)); // from 0.6.0 on
Files.write(out.resolve("records.txt"), shapes);
end();
