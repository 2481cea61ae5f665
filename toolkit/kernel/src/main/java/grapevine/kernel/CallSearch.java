package grapevine.kernel;

import grapevine.kernel.internal.advice.Argument;
import grapevine.kernel.internal.docs.LibraryApi;
import grapevine.kernel.internal.docs.MemberText;
import grapevine.kernel.internal.docs.Spelling;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Searches a library for the calls that a guessed name and its arguments may mean. */
record CallSearch(LibraryApi api, String guess, List<Argument> arguments) {

    /** A proposed call, and whether it takes the user's arguments. */
    private record Candidate(String text, boolean fits) {
        Candidate inside(UnaryOperator<String> code) {
            return new Candidate(code.apply(text), fits);
        }
    }

    /** Methods that the user can call, and the code that goes around such a call. */
    private record Route(List<Method> methods, UnaryOperator<String> code) {}

    /**
     * The calls on a class or its objects that the guess may mean, from the surest kind of evidence that finds any.
     * There are none for a mere misspelling, which {@link Suggestions} corrects.
     */
    List<String> on(Class<?> owner, boolean onType) {
        List<Method> own = LibraryApi.methods(owner, onType).toList();
        List<Route> routes = routes(own);
        List<Candidate> named = named(Stream.concat(own.stream(), LibraryApi.methods(owner, true)))
                .toList();
        List<Candidate> accepting = accepting(routes).toList();
        List<String> misspelt = own.stream()
                .filter(method -> Argument.allFit(arguments, method))
                .map(Method::getName)
                .toList();
        if (!named.isEmpty()) return best(List.of(named, accepting));
        List<Candidate> nested = routes.stream()
                .skip(1)
                .flatMap(route ->
                        named(route.methods.stream().filter(this::takesAsMany)).map(found -> found.inside(route.code)))
                .toList();
        List<Candidate> chained = onType ? List.of() : chained(owner, own);
        if (nested.isEmpty() && Spelling.nearest(guess, misspelt, 1).isPresent()) return List.of();
        List<String> found = best(List.of(nested, accepting, asValues(routes).toList(), chained));
        if (!found.isEmpty()) return found;
        return texts(own.stream()
                .filter(method -> Spelling.hasWords(method.getName(), guess))
                .map(this::candidate));
    }

    /** The methods of an object that have the guessed name or a synonym, and take the arguments. */
    List<String> fittingMethods(Class<?> owner) {
        return texts(named(LibraryApi.methods(owner, false)).filter(Candidate::fits));
    }

    /** The calls on a class or its objects that take an argument whose type is a library's. */
    List<String> acceptingMethods(Class<?> owner, boolean onType) {
        return texts(accepting(routes(LibraryApi.methods(owner, onType).toList())));
    }

    /** The calls on an object that take a new value of the class that the guess names. */
    List<String> methodsForValue(Class<?> owner) {
        return texts(asValues(routes(LibraryApi.methods(owner, false).toList())));
    }

    /** Those of the constructors, static methods and constants whose names are most like the guess. */
    List<String> among(List<? extends Member> values) {
        Optional<String> nearest =
                Spelling.nearest(guess, values.stream().map(MemberText::name).toList(), guess.length() / 5);
        return Stream.<Predicate<Member>>of(
                        this::isNamed,
                        value -> Spelling.endsWithWords(MemberText.name(value), guess),
                        value -> Spelling.hasWords(MemberText.name(value), guess),
                        value -> nearest.equals(Optional.of(MemberText.name(value))))
                .map(like -> oneOfEach(values.stream().filter(like))
                        .map(value -> candidate(value).text)
                        .toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** The options of these values for which the guess is a synonym: {@code new Card().prepaid()} for GiftCard. */
    List<String> optionsOf(List<Member> values) {
        return oneOfEach(values.stream().filter(Constructor.class::isInstance))
                .flatMap(made -> LibraryApi.methods(made.getDeclaringClass(), false)
                        .filter(option -> option.getReturnType() == made.getDeclaringClass()
                                && api.synonyms().means(guess, option))
                        .map(option -> MemberText.signature(made) + "." + MemberText.signature(option)))
                .toList();
    }

    /** Of several overloads, the one that takes the arguments, or else the first that has room for them. */
    private Stream<? extends Member> oneOfEach(Stream<? extends Member> members) {
        Set<String> seen = new HashSet<>();
        return members.sorted(Comparator.comparing((Member member) -> !fits(member))
                        .thenComparing(member ->
                                member instanceof Executable callee && callee.getParameterCount() < arguments.size()))
                .filter(member -> seen.add(MemberText.head(member)));
    }

    /** The methods themselves, and then those that a lambda reaches, as in {@code delivery(d -> d.express())}. */
    private static List<Route> routes(List<Method> own) {
        List<Route> routes = new ArrayList<>(List.of(new Route(own, call -> call)));
        for (Method method : own)
            if (method.getParameterCount() == 1
                    && method.getGenericParameterTypes()[0] instanceof ParameterizedType change
                    && change.getRawType().equals(UnaryOperator.class)
                    && change.getActualTypeArguments()[0] instanceof Class<?> changed) {
                char name = Character.toLowerCase(changed.getSimpleName().charAt(0));
                routes.add(new Route(
                        LibraryApi.methods(changed, false)
                                .filter(inner -> inner.getReturnType() == changed)
                                .toList(),
                        call -> MemberText.head(method) + "(" + name + " -> " + name + "." + call + ")"));
            }
        return routes;
    }

    private Stream<Candidate> accepting(List<Route> routes) {
        return arguments.stream()
                .filter(argument -> !argument.isLambda())
                .flatMap(argument -> passing(routes, argument::fits, argument.text(), true));
    }

    /** The guess names a class, whose objects a method takes: {@code coupon(5)} for {@code apply(new Coupon(5))}. */
    private Stream<Candidate> asValues(List<Route> routes) {
        Stream<Executable> constructors = api.types(
                        name -> isSameName(name) || api.synonyms().meansType(guess, name))
                .flatMap(LibraryApi::constructors);
        return oneOfEach(constructors)
                .flatMap(made -> passing(
                        routes,
                        type -> type.isAssignableFrom(made.getDeclaringClass()),
                        candidate(made).text,
                        fits(made)));
    }

    /** The calls that take a value. If some return their own class, as setters do, only those count. */
    private Stream<Candidate> passing(List<Route> routes, Predicate<Class<?>> takes, String value, boolean fits) {
        return routes.stream().flatMap(route -> {
            List<Method> methods = route.methods.stream()
                    .filter(method -> position(method, takes) >= 0)
                    .toList();
            methods = preferring(methods, method -> method.getReturnType() == method.getDeclaringClass());
            if (methods.size() > 2) return Stream.empty(); // a type that many methods take tells nothing
            return methods.stream().map(method -> new Candidate(call(method, position(method, takes), value), fits)
                    .inside(route.code));
        });
    }

    private static int position(Method method, Predicate<Class<?>> takes) {
        return IntStream.range(0, method.getParameterCount())
                .filter(i -> sameLibrary(method.getDeclaringClass(), Argument.expected(method, i))
                        && takes.test(Argument.expected(method, i)))
                .findFirst()
                .orElse(-1);
    }

    /** The guess is a method of something that the owner returns: {@code total()} for {@code pay(cents).total()}. */
    private List<Candidate> chained(Class<?> owner, List<Method> own) {
        record Chain(Method first, Method second) {}
        Set<Class<?>> reached = new HashSet<>(Set.of(owner));
        List<Chain> chains = own.stream()
                .filter(first -> api.offers(first.getReturnType()) && sameLibrary(owner, first.getReturnType()))
                .filter(first -> Stream.of(first.getParameterTypes()).allMatch(Class::isPrimitive))
                .sorted(Comparator.comparing((Method first) -> !api.isEveryday(first))
                        .thenComparingInt(Method::getParameterCount))
                .filter(first -> reached.add(first.getReturnType()))
                .flatMap(first -> LibraryApi.methods(first.getReturnType(), false)
                        .filter(second -> isNamed(second) && takesAsMany(second))
                        .map(second -> new Chain(first, second)))
                .toList();
        chains = preferring(chains, chain -> api.isEveryday(chain.second));
        return preferring(chains, chain -> api.isEveryday(chain.first)).stream()
                .map(chain -> candidate(chain.second).inside(second -> call(chain.first, -1, "") + "." + second))
                .toList();
    }

    private static boolean sameLibrary(Class<?> owner, Class<?> other) {
        return LibraryApi.isLibraryType(other)
                && other.getName()
                        .startsWith(owner.getName().substring(0, owner.getName().indexOf('.') + 1));
    }

    private Stream<Candidate> named(Stream<Method> methods) {
        return methods.filter(this::isNamed).map(this::candidate);
    }

    private boolean isNamed(Member member) {
        return isSameName(MemberText.name(member)) || api.synonyms().means(guess, member);
    }

    private boolean isSameName(String name) {
        return Spelling.stem(name).equals(Spelling.stem(guess));
    }

    /** A method of another class that takes a different number of arguments probably only shares the name. */
    private boolean takesAsMany(Method method) {
        return method.getParameterCount() == arguments.size() || fits(method);
    }

    private boolean fits(Member member) {
        return !(member instanceof Executable callee) || Argument.allFit(arguments, callee);
    }

    /** Under another name, a number or a string may mean something else, so the parameters are shown instead. */
    private Candidate candidate(Member member) {
        boolean sameMeaning = isSameName(MemberText.name(member))
                || arguments.stream()
                        .allMatch(argument -> api.load(argument.type()).isPresent());
        if (!(member instanceof Executable) || !fits(member) || !sameMeaning)
            return new Candidate(MemberText.signature(member), fits(member));
        return new Candidate(
                arguments.stream()
                        .map(Argument::text)
                        .collect(Collectors.joining(", ", MemberText.head(member) + "(", ")")),
                true);
    }

    /** A call with a value at one position, and the names of the parameters at the others. */
    private static String call(Method method, int position, String value) {
        return IntStream.range(0, method.getParameterCount())
                .mapToObj(i -> i == position ? value : MemberText.placeholder(method.getParameters()[i]))
                .collect(Collectors.joining(", ", MemberText.head(method) + "(", ")"));
    }

    /** The first group in which a call takes the arguments, or else the first that is not empty. */
    private static List<String> best(List<List<Candidate>> groups) {
        return preferring(groups, group -> group.stream().anyMatch(Candidate::fits)).stream()
                .filter(group -> !group.isEmpty())
                .findFirst()
                .map(group -> texts(group.stream()))
                .orElse(List.of());
    }

    private static List<String> texts(Stream<Candidate> candidates) {
        return preferring(candidates.toList(), Candidate::fits).stream()
                .map(Candidate::text)
                .distinct()
                .toList();
    }

    private static <T> List<T> preferring(List<T> all, Predicate<T> better) {
        return all.stream().anyMatch(better) ? all.stream().filter(better).toList() : all;
    }
}
