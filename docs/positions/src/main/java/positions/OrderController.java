package positions;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.springframework.context.annotation.Profile;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** The REST front end. A caller repeats a request, with the same id, until it gets 200 or 4xx. */
@RestController
@Profile("gateway")
class OrderController {
  private final Gateway gateway;

  record OrderRequest(String account, String symbol, long quantity) {}

  OrderController(Gateway gateway) {
    this.gateway = gateway;
  }

  @PutMapping("/orders/{requestId}")
  Fill order(@PathVariable String requestId, @RequestBody OrderRequest request) throws Exception {
    Order order = new Order(requestId, request.account(), request.symbol(), request.quantity());
    Fill fill = await(gateway.submit(order));
    if (!fill.order().equals(order)) {
      throw new ResponseStatusException(
          HttpStatus.CONFLICT, "This request id belongs to another order. Use a new id.");
    }
    return fill;
  }

  @GetMapping("/positions/{account}/{symbol}")
  long position(@PathVariable String account, @PathVariable String symbol) throws Exception {
    return await(gateway.position(account, symbol));
  }

  private static <T> T await(CompletableFuture<T> result) throws Exception {
    return result.get(Gateway.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  @ExceptionHandler
  ProblemDetail onInvalid(IllegalArgumentException error) {
    return ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, error.getMessage());
  }

  @ExceptionHandler({Gateway.InactiveException.class, ExecutionException.class})
  ProblemDetail onUnavailable(Exception error) {
    Throwable cause = error.getCause() == null ? error : error.getCause();
    return ProblemDetail.forStatusAndDetail(HttpStatus.SERVICE_UNAVAILABLE, cause.getMessage());
  }

  @ExceptionHandler(TimeoutException.class)
  ProblemDetail onTimeout() {
    return ProblemDetail.forStatusAndDetail(
        HttpStatus.GATEWAY_TIMEOUT, "The outcome is not known yet. Repeat the request unchanged.");
  }
}
