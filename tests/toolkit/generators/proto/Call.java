import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.LibraryV1LibraryApi;
import org.openapitools.client.model.Book;
import org.openapitools.client.model.Lent;

/** Calls the service at the URL in the argument with openapi-generator's Java client. */
public class Call {
  public static void main(String[] arguments) throws Exception {
    LibraryV1LibraryApi api = new LibraryV1LibraryApi(new ApiClient().setBasePath(arguments[0]));
    for (int id = 1; id <= 3; id++) {
      try {
        Book book = api.borrowBook(id);
        System.out.println(book.getGenre().getGenre() + " " + book.getSerial().getString());
      } catch (ApiException error) {
        // Each error's class reads any status, since the generator ignores `contains`.
        Lent status = Lent.fromJson(error.getResponseBody());
        System.out.println(status.getDetails().get(0).getAdditionalProperty("reason"));
      }
    }
  }
}
