// Calls the service at the URL in the argument with openapi-fetch and openapi-typescript's types.

import createClient from "openapi-fetch";
import type { paths } from "./api.js";

declare const process: { argv: string[] };

const client = createClient<paths>({ baseUrl: process.argv[2] });
for (const id of [1, 2, 3]) {
  const { data, error } = await client.POST("/v1/books/{id}:borrow", { params: { path: { id } } });
  if (data) {
    // A field with a default is never `undefined`.
    const fields: (string | number)[] = [data.genre, data.serial];
    console.log(fields.join(" "));
  } else {
    console.log(error.details[0].reason);
  }
}
