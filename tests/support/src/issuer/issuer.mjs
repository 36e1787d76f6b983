// Configures the npm package `oidc-provider` to issue access tokens to one client. Each start creates a new key.
//
//     node issuer.mjs FOLDER_WITH_NODE_MODULES PORT ALGORITHM [SECONDS]
//
// A token for a `resource` is a JWT. Any other is opaque, and is checked by introspection.
// SECONDS is the lifetime of the first token; all others are valid for ten minutes.
// The `PUBLIC_URL` variable replaces the server's address in the `iss` claim.

import { generateKeyPairSync } from "node:crypto";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [modules, port, alg, ...firstLifetime] = process.argv.slice(2);
const entry = createRequire(resolve(modules, "package.json")).resolve("oidc-provider");
const { Provider } = await import(pathToFileURL(entry));

const { privateKey } = alg.startsWith("ES")
  ? generateKeyPairSync("ec", { namedCurve: `P-${alg.slice(2)}` })
  : generateKeyPairSync("rsa", { modulusLength: 2048 });

const client = {
  client_id: "deploy@example.com",
  client_secret: "secret",
  grant_types: ["client_credentials"],
  response_types: [],
  id_token_signed_response_alg: alg,
};

const provider = new Provider(process.env.PUBLIC_URL || `http://127.0.0.1:${port}`, {
  jwks: { keys: [privateKey.export({ format: "jwk" })] },
  enabledJWA: { idTokenSigningAlgValues: [alg] },
  clients: [client],
  scopes: ["charges"],
  ttl: { ClientCredentials: () => Number(firstLifetime.pop() ?? 600) },
  features: {
    clientCredentials: { enabled: true },
    introspection: { enabled: true },
    resourceIndicators: {
      getResourceServerInfo: (_, resource) => ({
        audience: new URL(resource).pathname,
        scope: "",
        accessTokenFormat: "jwt",
        jwt: { sign: { alg } },
      }),
    },
  },
});
provider.listen(Number(port), "127.0.0.1", () => console.log(`listening on http://127.0.0.1:${port}`));
