// Serves the pages' built styles, fonts and scripts from memory, under versioned URLs that browsers cache.
import { hash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { FastifyInstance } from 'fastify';

const DIRECTORY = fileURLToPath(new URL('../../../../dist/web/assets/', import.meta.url));

const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.woff2': 'font/woff2',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.webmanifest': 'application/manifest+json',
};

interface Asset {
  readonly type: string;
  readonly bytes: Buffer;
  /** The same bytes, compressed at build time. */
  readonly brotli?: Buffer;
}

function readAssets(): { readonly files: ReadonlyMap<string, Asset>; readonly version: string } {
  const files = new Map<string, Asset>();
  // Tests that run from source have no build, and so no assets.
  const names = existsSync(DIRECTORY) ? readdirSync(DIRECTORY).toSorted() : [];
  for (const name of names) {
    const type = TYPES[extname(name)];
    if (type === undefined) continue;
    const brotli = names.includes(`${name}.br`) ? { brotli: readFileSync(`${DIRECTORY}${name}.br`) } : {};
    files.set(name, { type, bytes: readFileSync(DIRECTORY + name), ...brotli });
  }
  return { files, version: hash('sha256', Buffer.concat([...files.values()].map(({ bytes }) => bytes))).slice(0, 10) };
}

let loaded: ReturnType<typeof readAssets> | undefined;
const getAssets = (): ReturnType<typeof readAssets> => (loaded ??= readAssets());

/** An asset's URL. It changes whenever any asset changes, so browsers can cache it forever. */
export const assetPath = (name: string): string => `/assets/${getAssets().version}/${name}`;

const FOR_GOOD = 'public, max-age=31536000, immutable';
/** A web worker follows the security policy sent with its own script, not the page's. */
const WORKER_POLICY = "default-src 'none'; connect-src 'self'";

export function serveAssets(server: FastifyInstance): void {
  server.get('/assets/:version/:name', (request, reply) => {
    const { name, version } = request.params as { readonly name: string; readonly version: string };
    const asset = getAssets().files.get(name);
    if (!asset) return reply.callNotFound();
    void reply.headers({
      'content-type': asset.type,
      'cache-control': version === getAssets().version ? FOR_GOOD : 'no-store',
      vary: 'accept-encoding',
      'content-security-policy': WORKER_POLICY,
    });
    const offline = /^(yard|alarm)\.worker\.js$/.exec(name)?.[1];
    if (offline) void reply.header('service-worker-allowed', `/${offline}`);
    const compressed = /\bbr\b/.test(String(request.headers['accept-encoding'])) ? asset.brotli : undefined;
    if (compressed) void reply.header('content-encoding', 'br');
    return reply.send(compressed ?? asset.bytes);
  });
}

/** Reads a built asset's bytes, so that it can be included in a download that must work offline. */
export const readAssetBytes = (name: string): Promise<Buffer> => readFile(DIRECTORY + name);
