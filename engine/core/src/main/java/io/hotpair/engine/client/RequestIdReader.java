package io.hotpair.engine.client;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.agrona.ErrorHandler;

/** Reads request ids from responses with the application's function, on callback threads. */
record RequestIdReader(Function<Response, String> requestIdOf, ErrorHandler errors) {
  /** Returns the client sequences of the ids that earlier processes have applied, oldest first. */
  Map<String, Long> inheritedIds(SessionInfo info) {
    Map<String, Long> ids = new LinkedHashMap<>();
    for (Response response : info.cachedResponses()) {
      String id = read(response);
      if (id != null) {
        ids.put(id, response.clientSequence());
      }
    }
    return ids;
  }

  /** Reports a response without its id at once. Otherwise only a takeover would reveal it. */
  void verify(String id, Response response) {
    String found = read(response);
    if (!id.equals(found)) {
      errors.onError(
          new IllegalStateException(
              ("The response to request '%s' has the id '%s'. After a takeover, a retry would"
                      + " be applied AGAIN. Put the id into every response, and check the function"
                      + " given to requestIds.")
                  .formatted(id, found)));
    }
  }

  /** One unreadable response must not keep every later process from using the name. */
  private String read(Response response) {
    try {
      return requestIdOf.apply(response);
    } catch (Throwable e) {
      errors.onError(e);
      return null;
    }
  }
}
