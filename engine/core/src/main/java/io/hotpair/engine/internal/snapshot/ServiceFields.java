package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * What the fields of two new service instances have in common. This alone proves nothing, because a
 * shared metric looks just like a shared store.
 *
 * @param shared the names of the fields through which both instances may reach the same state
 * @param hasOwnState whether any field, apart from small buffers, can hold an instance's own state
 * @param hasOwnBuffer whether an instance has a small buffer, which usually serves only to encode
 */
record ServiceFields(List<String> shared, boolean hasOwnState, boolean hasOwnBuffer) {
  static final ServiceFields UNKNOWN = new ServiceFields(List.of(), true, true);

  private static final int SMALL_BUFFER_BYTES = 64 << 10;

  /** Compares the instances without calling them. */
  static ServiceFields of(ReplicatedService first, ReplicatedService second) {
    try {
      return first.getClass() == second.getClass() ? compare(first, second) : UNKNOWN;
    } catch (IllegalAccessException | RuntimeException | LinkageError e) {
      return UNKNOWN; // for example, the service is in a module that is not open
    }
  }

  private static ServiceFields compare(Object first, Object second) throws IllegalAccessException {
    List<String> shared = new ArrayList<>();
    boolean hasOwnState = false;
    boolean hasOwnBuffer = false;
    for (Field field : fieldsOf(first.getClass())) {
      field.setAccessible(true);
      Object value = field.get(first);
      boolean isFinal = Modifier.isFinal(field.getModifiers());
      if (field.getType() == ServiceContext.class
          || field.getType() == Outputs.class
          || (isFinal && isValue(field))) {
        continue;
      }
      if (Modifier.isStatic(field.getModifiers())) {
        shared.add(field.getName());
      } else if (value != null && !isValue(field) && value == field.get(second)) {
        shared.add(field.getName());
        hasOwnState |= !isFinal; // it may be an immutable initial value, such as BigDecimal.ZERO
      } else if (value instanceof DirectBuffer buffer && buffer.capacity() <= SMALL_BUFFER_BYTES) {
        hasOwnBuffer = true;
      } else {
        hasOwnState = true;
      }
    }
    return new ServiceFields(List.copyOf(shared), hasOwnState, hasOwnBuffer);
  }

  private static boolean isValue(Field field) {
    return field.getType().isPrimitive() || field.getType() == String.class;
  }

  private static List<Field> fieldsOf(Class<?> service) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> type = service; type != null; type = type.getSuperclass()) {
      fields.addAll(List.of(type.getDeclaredFields()));
    }
    return fields;
  }
}
