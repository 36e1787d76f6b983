// Makes a page's own requests slow or fail. Requests are selected by a pattern for their method and path.
window.network = (() => {
  const real = window.fetch.bind(window);
  const sent = [];
  const held = [];
  let trouble = null;

  window.fetch = (path, options) => {
    const line = `${options?.method ?? "GET"} ${path}`;
    sent.push(line);
    const send = () => real(path, options);
    return trouble?.pattern.test(line) ? trouble.respond(send, options) : send();
  };

  // The body is read in advance, so that the page handles a released response within one task.
  async function respondLater(send) {
    const response = send().then(async (own) => {
      const content = await own.json();
      return Object.assign(own, { json: async () => content });
    });
    await new Promise((resume) => held.push(() => response.then(resume)));
    return response;
  }

  return {
    count: (pattern) => sent.filter((line) => pattern.test(line)).length,
    hold(pattern) {
      trouble = { pattern, respond: respondLater };
    },
    fail(pattern) {
      trouble = { pattern, respond: () => Promise.reject(new TypeError("Failed to fetch")) };
    },
    // The request takes effect, but its response is lost.
    drop(pattern) {
      trouble = { pattern, respond: (send) => send().then(() => Promise.reject(new TypeError("Failed to fetch"))) };
    },
    // The next such request gets no response, and its time limit passes at once.
    hang(pattern) {
      const timeout = AbortSignal.timeout;
      AbortSignal.timeout = (delay) => Object.assign(timeout.call(AbortSignal, delay), { isLimit: true });
      const respond = (_, { signal }) => {
        trouble = null;
        return signal?.isLimit ? Promise.reject(new DOMException("Timed out", "TimeoutError")) : new Promise(() => {});
      };
      trouble = { pattern, respond };
    },
    respond(pattern, status, problem) {
      const headers = { "Content-Type": "application/problem+json" };
      trouble = { pattern, respond: async () => new Response(JSON.stringify(problem), { status, headers }) };
    },
    // Ends the trouble, and waits until the page has handled the responses that were held.
    async restore() {
      trouble = null;
      for (const release of held.splice(0)) await release();
      await new Promise((resolve) => setTimeout(resolve));
    },
    // Ends the trouble, and waits until the page has sent another such request and handled its response.
    async awaitNext(pattern) {
      this.hold(pattern);
      while (!held.length) await new Promise((resolve) => setTimeout(resolve, 20));
      await this.restore();
    },
  };
})()
