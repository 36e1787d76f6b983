// Configures the npm package `oidc-provider` to issue access tokens to one client. Each start creates a new key.
//
//     node issuer.mjs FOLDER_WITH_NODE_MODULES PORT ALGORITHM

import { generateKeyPairSync } from "node:crypto";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [modules, port, alg] = process.argv.slice(2);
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

const provider = new Provider(`http://127.0.0.1:${port}`, {
  jwks: { keys: [privateKey.export({ format: "jwk" })] },
  enabledJWA: { idTokenSigningAlgValues: [alg] },
  clients: [client],
  features: {
    clientCredentials: { enabled: true },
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
provider.listen(Number(port), "127.0.0.1");
