// Configures the npm package `oidc-provider` as the issuer of the portal's tests. Its login page accepts any password.
//
//     node issuer.mjs FOLDER_WITH_NODE_MODULES KEY_FILE CERTIFICATE_FILE

import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const ACCOUNTS = {
  ada: { name: "Ada Lovelace", groups: ["shopkeepers"] },
  bob: { name: "Bob Noyce", groups: [] },
};

const [modules, key, certificate] = process.argv.slice(2);
const entry = createRequire(resolve(modules, "package.json")).resolve("oidc-provider");
const { Provider } = await import(pathToFileURL(entry));

const server = createServer({ key: readFileSync(key), cert: readFileSync(certificate) }).listen(0, "127.0.0.1");
await once(server, "listening");
const url = `https://127.0.0.1:${server.address().port}`;
const signingKey = generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ format: "jwk" });

const provider = new Provider(url, {
  jwks: { keys: [signingKey] },
  cookies: { keys: [randomUUID()] },
  pkce: { required: () => true },
  claims: { openid: ["sub"], profile: ["name", "groups"] },
  // Otherwise, only the endpoint `userinfo` would have these claims.
  conformIdTokenClaims: false,
  findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, ...ACCOUNTS[sub] }) }),
  issueRefreshToken: () => true,
  rotateRefreshToken: true,
  // The hub needs the issuer in order to start, so the test registers it as a client when its address is known.
  features: { registration: { enabled: true, idFactory: () => "hub" } },
});

// The login page would load a font from the internet.
provider.use((context, next) => {
  context.set("Content-Security-Policy", "default-src 'self' 'unsafe-inline'");
  return next();
});
server.on("request", provider.callback());
console.log(`listening on ${url}`);
