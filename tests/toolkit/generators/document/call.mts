// Calls the service at the URL in the argument with openapi-fetch and openapi-typescript's types.

import createClient from "openapi-fetch";
import type { paths } from "./api.js";

declare const process: { argv: string[] };

const client = createClient<paths>({ baseUrl: process.argv[2] });
for (const id of [1, 2, 3, 4]) {
  const { data, error } = await client.POST("/books/{id}/loan", { params: { path: { id } } });
  console.log(error?.code === "lent" ? `lent ${error.days}` : (error?.code ?? data?.serial));
}

const tags = ["a", "b"];
const query = { tags, author: "Ada", ids: [1, 2], after: "2026-03-01T10:00:00+02:00" };
console.log((await client.GET("/books", { params: { query } })).data?.received);

// openapi-fetch doesn't read the document, so `encoding` has no effect on it.
const form = await client.POST("/books", {
  body: { tags },
  headers: { "content-type": "application/x-www-form-urlencoded" },
  bodySerializer: (body) => new URLSearchParams(body.tags.map((tag) => ["tags", tag])),
});
console.log(form.data?.received);
console.log((await client.PATCH("/books", { body: { shelf: "top" } })).data?.received);
