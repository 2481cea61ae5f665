package grapevine.core.internal.messages;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the method {@code List<MessageShape> messageShapes(Layout layout, int clients)} of an algorithm with {@link
 * FixedMessages}. It is no method of that interface, since it would then be a part of each algorithm's public API.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface StatesMessages {}
