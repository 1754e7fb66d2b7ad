package positions;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** One jar for every process. The profiles in {@link HotpairConfiguration} select its parts. */
@SpringBootApplication
public class PositionsApplication {
  public static void main(String[] arguments) {
    SpringApplication.run(PositionsApplication.class, arguments);
  }
}
