package positions;

import io.hotpair.engine.client.NotAppliedException;
import io.hotpair.engine.client.OutcomeUnknownException;
import java.time.Instant;
import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.RequestException;
import io.hotpair.engine.client.ResponseUnavailableException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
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
record OrderController(AsyncClient gateway) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  record OrderRequest(String account, String symbol, long quantity, Instant createdAt) {}

  @PutMapping("/orders/{requestId}")
  Fill order(@PathVariable String requestId, @RequestBody OrderRequest request) {
    Order order = new Order(requestId, request.account(), request.symbol(), request.quantity());
    if (request.createdAt() == null) {
      throw new IllegalArgumentException("The order needs createdAt, the time of its first attempt.");
    }
    var response = gateway.submitOnce(requestId, request.createdAt(), order.bytes(), TIMEOUT);
    Fill fill = Fill.parse(response.join().bytes());
    if (!fill.order().equals(order)) {
      throw new ResponseStatusException(
          HttpStatus.CONFLICT, "This request id belongs to another order. Use a new id.");
    }
    return fill;
  }

  @GetMapping("/positions/{account}/{symbol}")
  long position(@PathVariable String account, @PathVariable String symbol) {
    byte[] query = PositionService.key(account, symbol).getBytes(StandardCharsets.US_ASCII);
    return gateway.queryLinearizable(query, TIMEOUT).join().buffer().getLong(0);
  }

  @ExceptionHandler
  ProblemDetail onInvalid(IllegalArgumentException error) {
    return ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, error.getMessage());
  }

  @ExceptionHandler
  ProblemDetail onFailure(RequestException failure) {
    int status =
        switch (failure) {
          case ResponseUnavailableException _ -> 410;
          case OutcomeUnknownException unknown -> unknown.isForgotten() ? 410 : 503;
          case NotAppliedException refused -> refused.reason() == NotAppliedException.Reason.SKIPPED ? 422 : 503;
        };
    return ProblemDetail.forStatusAndDetail(HttpStatus.valueOf(status), failure.getMessage());
  }
}
