// Serves the `QUERY` operation of `constructs/search.yaml` with Fastify. The first request gets a 503.
const app = require(process.argv[2])();
const titles = ["Dracula", "Dune", "Emma"];
const body = {
  type: "object",
  required: ["prefix"],
  properties: { prefix: { type: "string" }, after: { type: "string", default: "" } },
};

let isReady = false;
app.query("/books", { schema: { body } }, async ({ body }, reply) => {
  if (!isReady) {
    isReady = true;
    return reply.code(503).send();
  }
  const next = titles.find((title) => title.startsWith(body.prefix) && title > body.after);
  return { titles: next ? [next] : [], next };
});
app.listen({ host: "127.0.0.1", port: 0 }).then((url) => console.log(`listening on ${url}`));
