package io.hotpair.transport.socket;

import io.aeron.driver.DataPacketDispatcher;
import io.hotpair.transport.TransportException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.agrona.LangUtil;

/** The time for which a media driver ignores a sender after that sender's image has timed out. */
final class CoolDown {
  /** Aeron has no API to end it. {@code SupportedLibraries} fixes its version. */
  private static final MethodHandle END = find();

  private CoolDown() {}

  private static MethodHandle find() {
    try {
      Class<?> owner = DataPacketDispatcher.class;
      MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(owner, MethodHandles.lookup());
      Class<?> state = lookup.findClass(owner.getName() + "$SessionState");
      MethodHandle remove =
          lookup.findVirtual(
              owner,
              "removeSessionInterestByState",
              MethodType.methodType(void.class, int.class, int.class, state));
      Object coolDown = lookup.findStaticVarHandle(state, "ON_COOL_DOWN", state).get();
      return MethodHandles.insertArguments(remove, 3, coolDown);
    } catch (ReflectiveOperationException e) {
      throw new TransportException("this version of Aeron is not supported: " + e, e);
    }
  }

  /** Ends a stream's cool-down, if it has one. Call this on the receiver thread. */
  static void end(DataPacketDispatcher dispatcher, int sessionId, int streamId) {
    try {
      END.invokeExact(dispatcher, sessionId, streamId);
    } catch (Throwable e) {
      LangUtil.rethrowUnchecked(e);
    }
  }
}
