import java.time.OffsetDateTime;
import java.util.List;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.DefaultApi;
import org.openapitools.client.model.BorrowBook404Response;
import org.openapitools.client.model.BorrowBook409Response;
import org.openapitools.client.model.Change;
import org.openapitools.client.model.Lent;
import org.openapitools.client.model.Reserved;

/** Calls the service at the URL in the argument with openapi-generator's Java client. */
public class Call {
  public static void main(String[] arguments) throws Exception {
    DefaultApi api = new DefaultApi(new ApiClient().setBasePath(arguments[0]));
    for (int id = 1; id <= 4; id++) {
      try {
        System.out.println(api.borrowBook(id).getSerial());
      } catch (ApiException error) {
        System.out.println(describe(error));
      }
    }

    List<String> tags = List.of("a", "b");
    OffsetDateTime after = OffsetDateTime.parse("2026-03-01T10:00:00+02:00");
    System.out.println(api.findBooks(tags, "Ada", List.of(1, 2), after).getReceived());
    System.out.println(api.tagBooks(tags).getReceived());
    System.out.println(api.changeBooks(new Change().shelf("top")).getReceived());
  }

  private static String describe(ApiException error) throws Exception {
    if (error.getCode() == 404) {
      return BorrowBook404Response.fromJson(error.getResponseBody()).getCode().getValue();
    }
    Object problem = BorrowBook409Response.fromJson(error.getResponseBody()).getActualInstance();
    if (problem instanceof Lent) {
      return "lent " + ((Lent) problem).getDays();
    }
    return ((Reserved) problem).getCode().getValue();
  }
}
