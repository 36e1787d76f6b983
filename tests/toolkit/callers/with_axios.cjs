// Calls the server of `constructs/callers.yaml` with each of axios's spellings of lists.
// Arguments: the folder of the package `axios`, and the URL of the server.

const [folder, url] = process.argv.slice(2);
const axios = require(folder);
const client = axios.create({ baseURL: url, proxy: false, validateStatus: null });

async function report(call, sent, request) {
  const { status, data } = await request;
  console.log(JSON.stringify({ call, sent, status, received: data }));
}

async function main() {
  const page = { size: 5, sort: ["a", "b"] };
  const lists = { ids: [1, 2], states: ["open", "done"], tags: ["a b", "c,d"] };
  const flat = { labels: ["a b", "c,d"], meta: { owner: "123", count: 4 } };
  const nested = { crew: [{ owner: "x", count: 1 }, { count: 2 }] };
  const headers = { "content-type": "application/x-www-form-urlencoded" };
  const names = ["a.txt", "b.txt"];
  const files = names.map((name) => new File(["content"], name));

  for (const [style, indexes] of [["brackets", false], ["indexes", true], ["repeated", null]]) {
    const get = (params) => client.get("/tasks", { params, paramsSerializer: { indexes } });
    const post = (body) => client.post("/tasks", body, { headers, formSerializer: { indexes } });
    const put = (body) => client.put("/tasks", axios.toFormData(body, new FormData(), { indexes }));

    for (const [name, sent] of Object.entries({ ...lists, page, filter: page })) {
      await report(`query ${name} ${style}`, { [name]: sent }, get({ [name]: sent }));
    }
    await report(`form ${style}`, flat, post(flat));
    await report(`form crew ${style}`, nested, post(nested));
    await report(`parts ${style}`, { ...flat, files: names }, put({ ...flat, files }));
    await report(`parts crew ${style}`, nested, put(nested));
  }
}

main();
